"""`Panel`: the outline of a panel, row by row."""

from typing import NamedTuple

import numpy as np


class Panel(NamedTuple):
    """The pixels left[y - top] <= x < right[y - top] of the rows from `top` on.

    score  by how much its outline is clearer than it must be, summed over its pixels
    """

    top: int
    left: np.ndarray
    right: np.ndarray
    score: float

    @property
    def bottom(self) -> int:
        return self.top + len(self.left)

    def mask(self, height: int, width: int) -> np.ndarray:
        """bool (height, width), True = on the panel."""
        mask, columns = np.zeros((height, width), bool), np.arange(width)
        mask[self.top : self.bottom] = (self.left[:, None] <= columns) & (columns < self.right[:, None])
        return mask


def total_score(panels: list[Panel]) -> float:
    """Of panels that are there together."""
    return sum(panel.score for panel in panels)
