"""`Dividers`: finds the straight edges between the panes of a split screen.

Along a divider, nearly every row steps from one pixel to the next by more than it does beside them, and that at the
same place in all frames of a shot. Of 450 split screens made from real clips, 95 % have such a step in four rows of
five; the straightest edge of a scene had it in two of three.
"""

from collections import Counter
from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.planning.split_screen import THIN, SplitScreen

EVERY, MIN_WATCHED = 3, 2  # frames between those that are looked at, and how many of these a shot needs
BESIDE, RATIO, MIN_STEP = 5, 2, 4  # pixels on each side of a step; how many times and grey levels it exceeds theirs by
STRAIGHT, STRAIGHT_IN_MIDDLE = 0.72, 0.55
"""Share of the rows that step. In the very middle a divider is likely, and so is a caption that hides a part of it."""
OTHER_SIDE = 0.38  # the same for the other side of a line, which may have nearly the colour of its pane
MIDDLE, BORDER = 0.015, 0.1  # of the width: how far the middle reaches, and the borders in which nothing is looked for
END = 4  # rows at each end of which half must step: the edge of a wide panel, which may be what is removed, ends sooner
FAINT = 26
"""Grey levels between the pixels around an edge, in the median. Fainter lines frame the parts of a screen, which have
margins of their own, and lost 5 dB when they were inpainted apart."""
LASTING = 0.9  # share of the frames of a shot that show a divider
MOST = 3  # dividers in one direction; more are a table, or a fence


class Dividers:
    """Watches the frames of a clip in order; it keeps only the straight edges of each."""

    def __init__(self) -> None:
        self._edges: list[tuple[tuple[int, ...], tuple[int, ...]]] = []
        self._watched, self._size = 0, (0, 0)

    def watch(self, rows: np.ndarray, columns: np.ndarray) -> None:
        """Some rows uint8 (h, W) and some columns uint8 (H, w) of the next frame, in grey."""
        if not self._watched % EVERY:
            self._edges.append((_straight_edges(rows), _straight_edges(columns.T)))
        self._watched, self._size = self._watched + 1, (rows.shape[1], len(columns))

    def of(self, shots: Sequence[Range]) -> tuple[SplitScreen, ...]:
        """Those among the shots of the watched frames that are divided."""
        found = []
        for start, stop in shots:
            edges = self._edges[-(-start // EVERY) : -(-stop // EVERY)]
            if len(edges) >= MIN_WATCHED:
                found.append(SplitScreen(start, stop, *map(_dividers, zip(*edges), self._size)))
        return tuple(screen for screen in found if screen.columns or screen.rows)


def _straight_edges(rows: np.ndarray) -> tuple[int, ...]:
    """The columns before which most rows uint8 (h, W) step, from the first ones to the last; and weaker ones beside."""
    width = rows.shape[1]
    if width * BORDER < BESIDE:
        return ()
    stepping = _stepping(rows)
    shares, from_middle = stepping.mean(0), np.abs(np.arange(width) / width - 0.5)
    is_straight = shares > np.where(from_middle < MIDDLE, STRAIGHT_IN_MIDDLE, STRAIGHT)
    goes_through = (stepping[:END].mean(0) >= 0.5) & (stepping[-END:].mean(0) >= 0.5)
    edges = np.flatnonzero(is_straight & goes_through & (from_middle < 0.5 - BORDER)).tolist()
    clear = [edge for edge in edges if np.median(np.ptp(rows[:, edge - 2 : edge + 2], 1)) >= FAINT]
    weak = np.flatnonzero(shares > OTHER_SIDE).tolist()
    return tuple(edge for edge in weak if any(abs(edge - other) <= THIN * width for other in clear))


def _stepping(rows: np.ndarray) -> np.ndarray:
    """bool (h, W): the pixels that differ from the one before by much more than those on one side of them do."""
    steps = cv2.absdiff(rows[:, 1:], rows[:, :-1]).astype(np.float32)
    means, away = cv2.blur(steps, (BESIDE, 1)), BESIDE - 1
    calmer_side = np.minimum(means[:, : -2 * away], means[:, 2 * away :])  # on the other, a line may end
    return np.pad(steps[:, away:-away] > RATIO * calmer_side + MIN_STEP, ((0, 0), (1 + away, away)))


def _dividers(edges: Sequence[tuple[int, ...]], length: int) -> tuple[int, ...]:
    """See `SplitScreen.columns`; from the straight edges of each frame, in a side of so many pixels."""
    counts = Counter(edge for of_frame in edges for edge in of_frame)
    lasting = np.array(sorted(edge for edge, count in counts.items() if count >= LASTING * len(edges)))
    lines = np.split(lasting, np.flatnonzero(np.diff(lasting) > THIN * length) + 1)
    if not len(lasting) or len(lines) > MOST:
        return ()
    return tuple(sorted({int(end) for line in lines for end in (line[0] - line[0] % 2, line[-1] + line[-1] % 2)}))
