"""`tight_boxes`: rectangles that hold a sparse mask, for work whose cost is that of their area.

The box around a slanted word, or around several words, is mostly empty. It is cut in two as long as that saves much.
"""

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box

OVERHEAD = 3000  # pixels that cost as much as one more box does
WORTHWHILE = 0.9  # of the cost of a box, that its two parts may have


def tight_boxes(mask: np.ndarray, margin: int) -> list[Box]:
    """Boxes without overlap that hold all of a mask bool (H, W); margin: pixels around each that are worked on, too."""
    box = bounding_box(mask)
    if box is None:
        return []
    inside = mask[box.slices]
    (across, x), (down, y) = _cheapest_cut(inside, margin), _cheapest_cut(inside.T, margin)
    if min(across, down) > WORTHWHILE * _cost(box.width, box.height, margin):
        return [box]
    halves = (
        [(0, 0, inside[:, :x]), (x, 0, inside[:, x:])] if across < down else [(0, 0, inside[:y]), (0, y, inside[y:])]
    )
    return [one.moved(box.x + x, box.y + y) for x, y, half in halves for one in tight_boxes(half, margin)]


def _cheapest_cut(mask: np.ndarray, margin: int) -> tuple[float, int]:
    """The cost of the boxes left and right of a cut, and the column before which it lies."""
    costs = _growing_costs(mask, margin)[:-1] + _growing_costs(mask[:, ::-1], margin)[-2::-1]
    return (float(costs.min()), 1 + int(costs.argmin())) if len(costs) else (np.inf, 0)


def _growing_costs(mask: np.ndarray, margin: int) -> np.ndarray:
    """(W,): of the box around the first column, which is not empty, around the first two, and so on."""
    (height, width), has_any = mask.shape, mask.any(0)
    above, below = (np.minimum.accumulate(np.where(has_any, way.argmax(0), height)) for way in (mask, mask[::-1]))
    widths = np.maximum.accumulate(has_any * np.arange(1, width + 1))
    return np.asarray(_cost(widths, height - above - below, margin))


def _cost(width: np.ndarray | int, height: np.ndarray | int, margin: int) -> np.ndarray | int:
    return (width + 2 * margin) * (height + 2 * margin) + OVERHEAD
