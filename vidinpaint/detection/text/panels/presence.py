"""`Presence`: the columns in which a panel is in other frames, while it slides in, grows, or waits for its text."""

import numpy as np

from vidinpaint.detection.text.panels.sides import sides
from vidinpaint.marks.panels.panel import Panel

SEEN = 0.4  # of the clearness of its sides at its place, from which a column counts for a panel
LEAST = 0.3  # heights of a panel: so many clear columns are needed
CHANCE = 1.5  # times the best evidence beside the panel, which is needed as well
FAINT = 0.2  # of `sides`: a panel with fainter ones is not followed


class Presence:
    """Looks for the upper and the lower side of a panel in their rows. Pictures are uint8 (H, W, 3) RGB."""

    def __init__(self, panel: Panel, colour: np.ndarray, picture: np.ndarray) -> None:
        """colour: float32 (3,), the panel's; picture: one that shows it at its place."""
        self._rows = np.clip(np.add.outer([panel.top, panel.bottom], [-2, -1, 0, 1]), 0, len(picture) - 1)
        self._colour = colour
        clear = np.maximum(np.median(self._sides(picture)[:, panel.left.max() : panel.right.min()], axis=1), 0)
        self._weights = clear / max(clear @ clear, FAINT**2)  # a side between two lines on one panel tells nothing
        beside = self._evidence(picture)
        beside[panel.left.min() : panel.right.max()] = -1
        self._least = max(LEAST * len(panel.left), CHANCE * _best_run(beside)[0])

    def columns(self, picture: np.ndarray) -> np.ndarray:
        """int64 (2,): start and stop of the panel in another picture; both 0 if it is not there."""
        total, start, stop = _best_run(self._evidence(picture))
        return np.array([start, stop] if total >= self._least else [0, 0])

    def _evidence(self, picture: np.ndarray) -> np.ndarray:
        """float32 (W,): 1 where the sides are as clear as at its place, below 0 where they are hardly seen."""
        return np.asarray(np.minimum((self._weights @ self._sides(picture) - SEEN) / (1 - SEEN), 1))

    def _sides(self, picture: np.ndarray) -> np.ndarray:
        """float32 (2, W), -1 to 1: along the top and the bottom."""
        top, bottom = (sides(picture[rows], self._colour)[2] for rows in self._rows)
        return np.stack([top, -bottom])


def _best_run(values: np.ndarray) -> tuple[float, int, int]:
    """The largest sum of consecutive values, their start and their stop."""
    sums = np.append(0, np.cumsum(values))
    stop = int((sums - np.minimum.accumulate(sums)).argmax())
    start = int(sums[: stop + 1].argmin())
    return float(sums[stop] - sums[start]), start, stop
