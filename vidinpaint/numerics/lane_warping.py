"""Reading fields and pictures between pixels, as in `warping.py`, for `LANES` positions at once (`simd`).

Positions outside of a picture are moved to its edge, so that a lane which is no longer needed may hold any.
"""

from typing import Any, NamedTuple

import numpy as np

from vidinpaint.numerics.kernels import inner
from vidinpaint.numerics.simd import LANES, gather, lane_numbers, prefetch, store, whole
from vidinpaint.numerics.warping import AHEAD


class Cell(NamedTuple):
    """The 2 x 2 pixels around each position.

    x, y          int32: the upper left one; place: its number in reading order
    across, down  float32 in [0, 1]: how far the position is from it
    right, below  1, or 0 where the picture has only one column or row
    """

    x: Any
    y: Any
    place: Any
    across: Any
    down: Any
    right: np.int64
    below: np.int64


@inner
def lanes_from(first, stop):
    """int32: consecutive numbers below `stop`, of which the last is repeated."""
    return min(lane_numbers() + first, stop - 1)


@inner
def store_from(line, first, values):
    """Write the values of `lanes_from` into a line (N,)."""
    if first + LANES <= len(line):
        store(line, (first,), values)
    else:
        for lane in range(len(line) - first):
            line[first + lane] = values[lane]


@inner
def is_inside(x, y, H, W):
    """bool: whether positions lie in a picture."""
    return (x >= 0) & (x <= W - 1) & (y >= 0) & (y <= H - 1)


@inner
def on_grid(position, size, step):
    """Positions of pixels, along one axis, on a grid of `size` samples of `step` pixels each; clipped to the grid."""
    if step > 1:
        position = (position + 0.5) / step - 0.5
    return min(max(0, position), size - 1)


@inner
def cell_at(x, y, H, W):
    """The `Cell` of positions in a picture."""
    x, y = min(max(0, x), W - 1), min(max(0, y), H - 1)
    right, below = np.int64(W > 1), np.int64(H > 1)
    column, row = min(whole(x), W - 1 - right), min(whole(y), H - 1 - below)
    return Cell(column, row, row * W + column, x - column, y - row, right, below)


@inner
def corner_weights(cell):
    """Those of the four pixels, in reading order."""
    p, q = cell.across, cell.down
    return (1 - p) * (1 - q), p * (1 - q), (1 - p) * q, p * q


@inner
def _mixed(cell, first, second, third, fourth):
    a, b, c, d = corner_weights(cell)
    return a * first + b * second + c * third + d * fourth


@inner
def corners(field, cell, place):
    """The four pixels of a field (H, W), from the one at `place` on."""
    a, b = gather(field, (0, 0), place, 1), gather(field, (0, cell.right), place, 1)
    c, d = gather(field, (cell.below, 0), place, 1), gather(field, (cell.below, cell.right), place, 1)
    return a[0], b[0], c[0], d[0]


@inner
def value_at(field, cell):
    """A field (H, W), bilinear."""
    prefetch(field, (cell.y[0] + AHEAD, cell.x[0]))
    return _mixed(cell, *corners(field, cell, cell.place))


@inner
def motion_at(flow, cell):
    """(dx, dy) of flow (H, W, 2), bilinear."""
    prefetch(flow, (cell.y[0] + AHEAD, cell.x[0], 0))
    a, b = gather(flow, (0, 0, 0), cell.place, 2), gather(flow, (0, cell.right, 0), cell.place, 2)
    c, d = gather(flow, (cell.below, 0, 0), cell.place, 2), gather(flow, (cell.below, cell.right, 0), cell.place, 2)
    return _mixed(cell, a[0], b[0], c[0], d[0]), _mixed(cell, a[1], b[1], c[1], d[1])


@inner
def colour_at(picture, cell):
    """Red, green and blue of a picture (H, W, 3), bilinear."""
    prefetch(picture, (cell.y[0] + AHEAD, cell.x[0], 0))
    a, b = gather(picture, (0, 0, 0), cell.place, 3), gather(picture, (0, cell.right, 0), cell.place, 3)
    c = gather(picture, (cell.below, 0, 0), cell.place, 3)
    d = gather(picture, (cell.below, cell.right, 0), cell.place, 3)
    red, green = _mixed(cell, a[0], b[0], c[0], d[0]), _mixed(cell, a[1], b[1], c[1], d[1])
    return red, green, _mixed(cell, a[2], b[2], c[2], d[2])


@inner
def is_known(masks, frame, x, y):
    """bool: whether positions lie in a frame, which may be each lane's own, and amid pixels outside masks (T, H, W)."""
    _, H, W = masks.shape
    cell = cell_at(x, y, H, W)
    prefetch(masks, (frame[0], cell.y[0] + AHEAD, cell.x[0]))
    a, b, c, d = corners(masks[0], cell, frame * (H * W) + cell.place)
    return is_inside(x, y, H, W) & ~(a | b | c | d)
