"""`BlackBars`: the bars around the picture of a clip, such as those of a wide film.

They stand still while the picture moves, and optical flow beside them mistakes one for the other: pixels near bars were
propagated 2.7 dB worse in the mean than the same ones at the edge of a frame, and up to 7 dB. Crops therefore end where
the picture does.
"""

from collections.abc import Callable

import numpy as np

from vidinpaint.core.window import Box

BLACK = 28  # grey levels: black of video range with its noise
FILLED = 0.9  # share of a row or column of a bar that is black: it may hold a small logo
LEAST = 0.5  # of the width and height of the frame, that the picture has: less of it is a dark scene
CLEAR, UNEQUAL = 0.08, 2  # share of a bar beside its subtitles, at least; pixels by which opposite bars may differ
BLURRED = 2  # pixels of a small picture, by which the edge of a bar is found too far outside


class BlackBars:
    """Watches small pictures of all frames."""

    def __init__(self) -> None:
        self._brightest = np.zeros((1, 1), np.uint8)
        self._brightness = -1.0
        self._pts = 0

    def watch(self, pts: int, grey: np.ndarray) -> None:
        """The next frame, uint8 (h, w), and its time stamp."""
        self._brightest = np.maximum(self._brightest, grey)
        if (brightness := float(grey.mean())) > self._brightness:
            self._brightness, self._pts = brightness, pts

    def picture(self, read: Callable[[int], np.ndarray]) -> Box | None:
        """The part of the frames without bars, with even edges; None if it is all of them.

        read  read(time stamp): the frame uint8 (H, W) at its full size, which is called if there are bars
        """
        coarse = _bars(self._brightest)
        if not any(coarse):
            return None
        frame = read(self._pts)
        height, width = frame.shape
        scale, exact = height / len(self._brightest), _bars(frame)

        def bar(side: int) -> int:
            is_mirrored = abs(exact[side] - exact[side - 2]) <= UNEQUAL  # over all frames, a ticker fills its bar
            rough = max(coarse[side], coarse[side - 2]) if is_mirrored else coarse[side]
            return int(np.clip(exact[side], scale * rough, scale * (rough + BLURRED))) if rough else 0

        left, top, right, bottom = map(bar, range(4))
        x, x_end = even_ends(left, right, width)
        y, y_end = even_ends(top, bottom, height)
        if x_end - x < LEAST * width or y_end - y < LEAST * height:
            return None
        return Box(x, y, x_end - x, y_end - y)


def even_ends(before: int, behind: int, length: int) -> tuple[int, int]:
    """Where the picture begins and ends between two bars: on even pixels, or at the edge of the frame."""
    return before + before % 2, (length - behind) // 2 * 2 if behind else length


def _bars(grey: np.ndarray) -> tuple[int, int, int, int]:
    """The widths of the bars at the left, at the top, at the right and at the bottom of uint8 (h, w); 0: none."""
    black = grey < BLACK
    columns, rows = (np.flatnonzero(black.mean(axis) < FILLED) for axis in (0, 1))
    if not len(columns) or not len(rows):
        return 0, 0, 0, 0
    height, width = grey.shape
    left, top, right, bottom = int(columns[0]), int(rows[0]), int(width - 1 - columns[-1]), int(height - 1 - rows[-1])
    ways = (black.T, left, right), (black, top, bottom), (black.T[::-1], right, left), (black[::-1], bottom, top)
    left, top, right, bottom = (_beside_text(*way) for way in ways)
    return left, top, right, bottom


def _beside_text(black: np.ndarray, found: int, opposite: int) -> int:
    """The width of a bar that holds subtitles or a large logo: beside these, it is as wide as the opposite one.

    black bool (h, w), with the bar at its top; found: its width as far as nearly all of it is black.
    """
    clear = black[: max(0, opposite - UNEQUAL)].all(0)
    if opposite <= found + UNEQUAL or clear.mean() < CLEAR:
        return found
    width = int(np.argmax(black[:, clear].mean(1) < FILLED))
    return width if abs(width - opposite) <= UNEQUAL else found
