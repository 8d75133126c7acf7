"""Forward-backward consistency: how far flow in one direction of time agrees with flow in the other.

e = |f(x) + b(x + f(x))|^2 / (a (|f|^2 + |b|^2) + slack), a = 0.01, slack = 0.5 px^2: up to 1 is consistent
(Sundaram, Brox, Keutzer 2010, section 3.2, eq. 5).
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel, run_in_ranges
from vidinpaint.numerics.warping import bilinear_vector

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
    bottom, right = np.float32(ahead.shape[1] - 1), np.float32(ahead.shape[2] - 1)
    for pair in range(start, stop):
        there, back, errors = ahead[pair], behind[pair], error[pair]
        for row in range(errors.shape[0]):
            for column in range(errors.shape[1]):
                y, x = np.uint32(row * every), np.uint32(column * every)
                fx, fy = there[y, x, 0], there[y, x, 1]
                at_x, at_y = np.float32(x) + fx, np.float32(y) + fy
                if fx == 0 and fy == 0 and back[y, x, 0] == 0 and back[y, x, 1] == 0:
                    errors[row, column] = 0
                elif at_x < 0 or at_y < 0 or at_x > right or at_y > bottom:
                    errors[row, column] = INCONSISTENT
                else:
                    bx, by = bilinear_vector(back, at_x, at_y)
                    square = (fx + bx) ** 2 + (fy + by) ** 2
                    errors[row, column] = square / (np.float32(0.01) * (fx * fx + fy * fy + bx * bx + by * by) + slack)
