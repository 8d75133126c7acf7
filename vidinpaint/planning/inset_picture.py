"""`InsetPicture`: a picture in the middle of the frame, between bars of any colour or a blurred copy of itself.

That is how upright clips are shown in wide frames, and the reverse. The picture ends in two straight edges, equally far
from the middle, beyond which there is hardly any detail. For why crops end there, see `black_bars.py`.
"""

from collections.abc import Callable

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.planning.black_bars import even_ends

EVERY = 4  # frames between those that are looked at
NARROWEST, THINNEST = 0.2, 3  # share of the frame that the picture has; small pixels of a bar
STEP, STRAIGHT = 6.0, 0.75  # grey levels across an edge in the mean of all frames; share of its length that has them
PLAINER, LOGO = 0.3, 0.75  # detail of a bar, relative to that just inside the edges; quantile of its columns
INSIDE = slice(2, 6)  # small pixels from an edge


class InsetPicture:
    """Watches small pictures of all frames."""

    def __init__(self) -> None:
        self._sides, self._watched = (_Sides(), _Sides()), 0
        self._contrast, self._pts = -1.0, 0

    def watch(self, pts: int, grey: np.ndarray) -> None:
        """The next frame, uint8 (h, w), and its time stamp."""
        if not self._watched % EVERY and min(grey.shape) > 2 * THINNEST:
            for sides, picture in zip(self._sides, (grey, grey.T)):
                sides.watch(picture.astype(np.float32))
            if (contrast := float(grey.std())) > self._contrast:
                self._contrast, self._pts = contrast, pts
        self._watched += 1

    def picture(self, read: Callable[[int], np.ndarray]) -> Box | None:
        """As `BlackBars.picture`."""
        shares = [sides.bars() for sides in self._sides]
        if not any(shares):
            return None
        frame = read(self._pts)
        (x, right), (y, bottom) = map(_ends, (frame, frame.T), shares)
        return Box(x, y, right - x, bottom - y)


class _Sides:
    """Sums over small pictures float32 (h, w): of the steps across each column, and of the detail along it."""

    def __init__(self) -> None:
        self._steps, self._detail, self._count = np.zeros((1, 1)), np.zeros(1), 0

    def watch(self, picture: np.ndarray) -> None:
        self._steps = self._steps + np.abs(cv2.Sobel(picture, cv2.CV_32F, 1, 0, ksize=1))
        self._detail = self._detail + np.abs(np.diff(picture, 2, axis=0)).mean(0)
        self._count += 1

    def bars(self) -> tuple[float, float] | None:
        """The least and the most that each of the bars at the left and the right has of the width; None: no bars."""
        width = len(self._detail)
        straight = (self._steps > STEP * self._count).mean(0) > STRAIGHT
        for bar in np.flatnonzero(straight & straight[::-1]).tolist():
            if THINNEST < bar < (1 - NARROWEST) * width / 2 and all(
                np.quantile(side[: bar - 1], LOGO) < PLAINER * side[bar:][INSIDE].min()
                for side in (self._detail, self._detail[::-1])
            ):
                return (bar - 1) / width, (bar + 3) / width
        return None


def _ends(frame: np.ndarray, bars: tuple[float, float] | None) -> tuple[int, int]:
    """The columns of a frame uint8 (H, W) between its `_Sides.bars`."""
    left, right = (_exact(each, *bars) if bars else 0 for each in (frame, frame[:, ::-1]))
    return even_ends(left, right, frame.shape[1])


def _exact(frame: np.ndarray, least: float, most: float) -> int:
    """The width of the bar at the left of a frame uint8 (H, W): where it steps most between two shares of its width."""
    first, last = (round(share * frame.shape[1]) for share in (least, most))
    return first + 1 + int(np.abs(np.diff(frame[:, first : last + 1].astype(np.int16))).mean(0).argmax())
