"""Strain: how much the flow deforms the picture from one frame to the next, 0 where all moves alike.

At the edge of something that moves, true flow jumps. Estimated flow, and above all flow that was completed under a
mask, changes gradually instead, and alike in both directions of time: so it passes the test of consistency, and leads
from the thing to its background. Its gradient tells (Sundaram, Brox, Keutzer 2010, Dense Point Trajectories by
GPU-accelerated Large Displacement Optical Flow, section 3, on motion boundaries).
"""

import numpy as np

from vidinpaint.core.flow_pair import GRID, FlowPair, sampled_flow
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.kernels import inner, kernel, read_only
from vidinpaint.numerics.lane_warping import lanes_from
from vidinpaint.numerics.simd import LANES, any_of, filled, gather, lane_numbers, prefetch, root, total, whole
from vidinpaint.numerics.warping import AHEAD

SPAN = 3  # samples of the flow to each side, between which it is compared
CELL = 2 * GRID  # samples of the flow along a side of a cell, which has one `camera_strain`
BENDS = 1.5  # times the change of a slope that count against it: beside a thing it ends, on a road it grows slowly
ELASTIC = np.float32(0.05)  # per frame, which does not count: noise of the flow, parallax, a zoom of 2.5 %


@inner
def strain_at(field, x, y, step):  # type: ignore[no-untyped-def]
    """For kernels: that of flow (h, w, 2) at vectors of places among its samples, which are `step` pixels apart."""
    rows, columns, _ = field.shape
    column, row = whole(x + 0.5), whole(y + 0.5)
    left, right = max(column - SPAN, 0), min(column + SPAN, columns - 1)
    above, below = max(row - SPAN, 0), min(row + SPAN, rows - 1)
    prefetch(field, (below[0] + AHEAD, column[0], 0))
    across = _difference(field, row * columns + left, row * columns + right)
    down = _difference(field, above * columns + column, below * columns + column)
    return max((across + down) / (2 * SPAN * step) - ELASTIC, 0)


@inner
def _difference(field, one, other):  # type: ignore[no-untyped-def]
    (u, v), (other_u, other_v) = gather(field, (0, 0, 0), one, 2), gather(field, (0, 0, 0), other, 2)
    return root((other_u - u) * (other_u - u) + (other_v - v) * (other_v - v))


def camera_strain(fields: np.ndarray, step: int) -> np.ndarray:
    """float32 (P, h / CELL, w / CELL): the strain that most of a row or of a column of flow (P, h, w, 2) has evenly.

    A zoom deforms everything, a drive the rows of the road and the columns of a wall; and still they lead from no
    thing to another. step: see `FlowPair`.
    """
    samples = sampled_flow(fields, CELL)
    if not len(samples) or min(samples.shape[1:3]) < 3:
        return np.zeros(samples.shape[:3], np.float32)
    even = _even_slope(samples) + _even_slope(samples.swapaxes(1, 2)).swapaxes(1, 2)
    rows, columns = (np.median(even, axis, keepdims=True) for axis in (2, 1))
    return np.asarray(np.maximum(np.maximum(rows, columns), 0) / (CELL * step), np.float32)


def _even_slope(samples: np.ndarray) -> np.ndarray:
    """(P, h, w): how much flow (P, h, w, 2) changes from one row to the next; less where it bends."""
    changes = np.diff(samples, axis=1)
    before, after = changes[:, :-1], changes[:, 1:]
    even = (lengths(before) + lengths(after)) / 2 - BENDS * lengths(after - before)
    return np.pad(even, ((0, 0), (1, 1), (0, 0)), "edge")


def mean_strain(flow: FlowPair, masks: np.ndarray) -> np.ndarray:
    """float64 (T,): that of the flow out of each of the masks bool (T, H, W), both ways; 0 for an empty one."""
    sampled, sums = masks[:, :: SPAN * flow.step, :: SPAN * flow.step], np.zeros((len(masks), 2))
    for fields, frames in ((flow.forward, slice(-1)), (flow.backward, slice(1, None))):
        _add_strain(read_only(fields), flow.step, read_only(sampled[frames]), sums[frames])
    return np.asarray(sums[:, 0] / np.maximum(sums[:, 1], 1))


@kernel
def _add_strain(fields, step, sampled, sums):  # type: ignore[no-untyped-def]
    for t in range(len(fields)):
        for j in range(sampled.shape[1]):
            for first in range(0, sampled.shape[2], LANES):
                i = lanes_from(first, sampled.shape[2])
                counted = gather(sampled, (t, j, 0), i, 1)[0] & (i == lane_numbers() + first)
                if any_of(counted):
                    sums[t, 0] += total(counted * strain_at(fields[t], SPAN * i, filled(SPAN * j, LANES), step))
                    sums[t, 1] += total(counted * 1.0)
