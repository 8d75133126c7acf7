"""`Extent`: where a shade lies by its shape: a rectangle, without letters, their outline, and other boxes.

Where something moves behind a box for long, what was inpainted is wrong in most frames, and single pixels tell nothing.
Yet that is where the box has most to show. Whole rows, columns and rings around the letters do tell.
"""

from dataclasses import dataclass
from functools import cached_property

import numpy as np

from vidinpaint.numerics.morphology import distance_outside, erode

EDGE = 5  # pixels along the edge of the masks in which what is bright may be the scene
BESIDE = 5  # pixels of a row beside other boxes, from which these alone tell of it
SIDE = 0.5  # share of a row or a column that is verified at a side of the rectangle
OUTLINED = 0.9  # of the brightness of the brightest ring around the letters, below which a ring is their outline
WIDEST = 0.2  # of the height of the box: that of an outline
TWICE = 0.3  # of the shade's depth, in logarithms, by which a row is darker where two boxes overlap
FEW = 20  # pixels; the brightness of fewer tells nothing


@dataclass(frozen=True, eq=False)
class Extent:
    """The parts of a box and its surroundings, all bool (h, w).

    mask, others  those of its line, and of the lines that are shown with it
    bright        what is brighter than a shade could be
    free          the mask without that and its rim
    """

    mask: np.ndarray
    others: np.ndarray
    bright: np.ndarray
    free: np.ndarray

    @cached_property
    def _letters(self) -> np.ndarray:
        return np.asarray(self.bright & erode(self.mask | self.others, EDGE))

    @cached_property
    def _own_letters(self) -> np.ndarray:
        return np.asarray(self._letters & self.mask & ~self.others)

    @property
    def text_columns(self) -> np.ndarray:
        """bool (w,): from the first letter to the last."""
        return _span(np.asarray(self._own_letters.any(0)))

    def inside(self, verified: np.ndarray, seen: np.ndarray, expected: np.ndarray, gain: float) -> np.ndarray:
        """bool (h, w): the free pixels under this shade alone; none without bright letters.

        verified        bool (h, w): pixels that are known to be so
        seen, expected  float32 (h, w): the mean luma, and what it would be under a shade of this gain
        """
        if not self._own_letters.any():
            return np.zeros_like(self.free)
        inside, distance = self._rectangle(verified), np.ceil(distance_outside(~self._letters)).astype(int)
        rings = _ratios(seen, expected, inside & ~self.others, distance)[: 2 + round(WIDEST * self.mask.any(1).sum())]
        inside &= distance > np.argmax(rings >= OUTLINED * rings.max())  # that ring may still hold its corners
        shared = _ratios(seen, expected, inside & self.others, np.indices(seen.shape)[0])
        return inside & ~self.others if ((shared > 0) & (shared < gain**TWICE)).any() else inside

    def _rectangle(self, verified: np.ndarray) -> np.ndarray:
        """The mask may be too large. If possible, a row is judged beside other boxes: they would pass for this one."""
        alone = self.free & ~self.others
        counted = np.where(alone.sum(1, keepdims=True) >= BESIDE, alone, self.free)
        rows, columns = (
            _span(((verified & counted).sum(axis) > SIDE * counted.sum(axis) + 1) | (self._own_letters.sum(axis) > 1))
            for axis in (1, 0)
        )
        return np.asarray(self.free & np.outer(rows, columns))


def _span(flags: np.ndarray) -> np.ndarray:
    """bool (n,): from the first one that is set to the last."""
    return np.asarray(np.logical_or.accumulate(flags) & np.logical_or.accumulate(flags[::-1])[::-1])


def _ratios(seen: np.ndarray, expected: np.ndarray, counted: np.ndarray, groups: np.ndarray) -> np.ndarray:
    """Of the counted pixels in each of the groups, int (h, w); 0 where they are `FEW`."""
    parts = seen, expected, np.ones_like(seen)
    total, due, count = (np.bincount(groups[counted], part[counted], groups.max() + 1) for part in parts)
    return np.where(count >= FEW, total / np.maximum(due, 1e-6), 0)
