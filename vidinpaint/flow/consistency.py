"""Forward-backward consistency: how far flow in one direction of time agrees with flow in the other.

e = |f(x) + b(x + f(x))|^2 / (a (|f|^2 + |b|^2) + slack), a = 0.01, slack = 0.5 px^2: up to 1 is consistent
(Sundaram, Brox, Keutzer 2010, section 3.2, eq. 5).
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel, run_in_ranges
from vidinpaint.numerics.lane_warping import cell_at, is_inside, lanes_from, motion_at, store_from
from vidinpaint.numerics.simd import LANES, gather, where

INCONSISTENT = np.float32(1e9)  # error where the flow leaves the picture; above every threshold


def forward_backward_error(ahead: np.ndarray, behind: np.ndarray, slack: float = 0.5, every: int = 1) -> np.ndarray:
    """Normalised squared error, float32 (P, H, W), of `ahead` against `behind`, both float32 (P, H, W, 2) in pixels.

    Up to 1 is consistent; INCONSISTENT where `ahead` leaves the picture. slack is in pixels squared.
    every: pixels between those that are measured; the result is smaller by as much. Default: 1
    """
    error = np.empty(ahead[:, ::every, ::every].shape[:3], np.float32)
    ahead, behind = np.ascontiguousarray(ahead), np.ascontiguousarray(behind)
    run_in_ranges(_measure, len(error), ahead, behind, np.float32(slack), every, error)
    return error


@kernel
def _measure(start, stop, ahead, behind, slack, every, error):  # type: ignore[no-untyped-def]
    (_, H, W, _), (_, rows, columns) = ahead.shape, error.shape
    for pair in range(start, stop):
        for row in range(rows):
            for first in range(0, columns, LANES):
                x, y = lanes_from(first, columns) * every, row * every
                fx, fy = gather(ahead, (pair, y, 0, 0), x, 2)
                bx, by = motion_at(behind[pair], cell_at(x + fx, y + fy, H, W))
                square = (fx + bx) * (fx + bx) + (fy + by) * (fy + by)
                found = square / (0.01 * (fx * fx + fy * fy + bx * bx + by * by) + slack)
                store_from(error[pair, row], first, where(is_inside(x + fx, y + fy, H, W), found, INCONSISTENT))
