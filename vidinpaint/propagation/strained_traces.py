"""`drop_strained`: a colour that came through much strain is that of another thing, and is not used.

Otherwise, whoever passes behind a logo leaves bits of themselves there for the rest of the shot. Of ten measures of a
trace, its summed strain (`flow/strain.py`) predicted its error best, in 70 cases with truth. Propagated pixels are
sources in later rounds, and pass on their strain: else such bits would get there in several steps.
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel, run_in_ranges
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.propagation.trace import Candidates

MOST, MOST_CONFIRMED = 0.6, 2.4  # strain of a trace; the same if the other direction of time finds that colour, too
ALIKE = 15 / 255  # colour difference up to which it does
UNIT = 0.01  # of strain that is kept in 8 bits


def drop_strained(
    mask_pixels: MaskPixels, candidates: Candidates, difference: np.ndarray, weights: np.ndarray, strain: np.ndarray
) -> None:
    """Set their weights, float32 (N, 2), to zero, and write the strain of the other mask pixels.

    difference  float32 (N,), from `local_difference`
    strain      uint8 (T, H, W) in `UNIT`: of pixels that were propagated, 0 for all others
    """
    run_in_ranges(_drop, len(strain), mask_pixels.arrays, candidates, difference, weights, strain)


@kernel
def _drop(start, stop, mask_pixels, candidates, difference, weights, strain):  # type: ignore[no-untyped-def]
    offsets, ys, xs = mask_pixels
    for t in range(start, stop):
        for k in range(offsets[t], offsets[t + 1]):
            is_confirmed = weights[k, 0] > 0 and weights[k, 1] > 0 and difference[k] <= ALIKE
            total = 0.0
            for side in range(2):
                if weights[k, side] > 0:
                    x, y = candidates.position[k, side]
                    own = (
                        candidates.strain[k, side]
                        + UNIT * strain[candidates.frame[k, side], int(y + 0.5), int(x + 0.5)]
                    )
                    if own > (MOST_CONFIRMED if is_confirmed else MOST):
                        weights[k, side] = 0
                    total += weights[k, side] * own
            if total > 0:
                strain[t, ys[k], xs[k]] = total / (UNIT * (weights[k, 0] + weights[k, 1])) + 0.5
