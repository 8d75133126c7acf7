"""Strain: how much the flow deforms the picture from one frame to the next, 0 where all moves alike.

At the edge of something that moves, true flow jumps. Estimated flow, and above all flow that was completed under a
mask, changes gradually instead, and alike in both directions of time: so it passes the test of consistency, and leads
from the thing to its background. Its gradient tells (Sundaram, Brox, Keutzer 2010, Dense Point Trajectories by
GPU-accelerated Large Displacement Optical Flow, section 3, on motion boundaries).
"""

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.kernels import inner, kernel, read_only

SPAN = 3  # samples of the flow to each side, between which it is compared
ELASTIC = np.float32(0.05)  # per frame, which does not count: noise of the flow, parallax, a zoom of 2.5 %
HALF = np.float32(0.5)


@inner
def strain_at(field, x, y, step):  # type: ignore[no-untyped-def]
    """For kernels: that of flow (h, w, 2) at a place among its samples, which are `step` pixels apart."""
    rows, columns, _ = field.shape
    column, row = int(x + HALF), int(y + HALF)
    left, i, right = np.uint32(max(column - SPAN, 0)), np.uint32(column), np.uint32(min(column + SPAN, columns - 1))
    above, j, below = np.uint32(max(row - SPAN, 0)), np.uint32(row), np.uint32(min(row + SPAN, rows - 1))
    across = np.sqrt((field[j, right, 0] - field[j, left, 0]) ** 2 + (field[j, right, 1] - field[j, left, 1]) ** 2)
    down = np.sqrt((field[below, i, 0] - field[above, i, 0]) ** 2 + (field[below, i, 1] - field[above, i, 1]) ** 2)
    return max((across + down) / np.float32(2 * SPAN * step) - ELASTIC, np.float32(0))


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
            for i in range(sampled.shape[2]):
                if sampled[t, j, i]:
                    sums[t, 0] += strain_at(fields[t], np.float32(SPAN * i), np.float32(SPAN * j), step)
                    sums[t, 1] += 1
