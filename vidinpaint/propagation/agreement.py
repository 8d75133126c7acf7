"""How far the two directions of time agree on the colour of a pixel."""

import numpy as np

from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.propagation.trace import Candidates


def local_difference(
    index: np.ndarray, mask_pixels: MaskPixels, candidates: Candidates, weights: np.ndarray
) -> np.ndarray:
    """float32 (N,): mean colour difference of the two directions over 5 x 5 pixels; zero if no pixel has both.

    index int32 (T, H, W): the entry of each pixel in `mask_pixels`, or -1. Of the five rows, those count whose
    middle pixel is in the list.
    """
    rows, mean = np.empty((len(mask_pixels), 2), np.float32), np.empty(len(mask_pixels), np.float32)
    own = np.empty_like(rows)
    run_in_ranges(_take_mean, len(index), index, mask_pixels.arrays, candidates.colour, weights, own, rows, mean)
    return mean


@kernel
def _take_mean(start, stop, index, mask_pixels, colour, weights, own, rows, mean):  # type: ignore[no-untyped-def]
    """For the frames start to stop. own, rows (N, 2): room for the sum and the number of differences.

    Those of a row are summed once, for the five pixels above and below that need them.
    """
    offsets, ys, xs = mask_pixels
    for t in range(start, stop):
        entries, first, last = index[t], np.uint64(offsets[t]), np.uint64(offsets[t + 1])
        for k in range(first, last):
            counts = np.float32(weights[k, 0] > 0 and weights[k, 1] > 0)
            apart = np.float32(0)
            for c in range(3):
                apart += abs(colour[k, 0, c] - colour[k, 1, c])
            own[k, 0], own[k, 1] = counts * apart / np.float32(3), counts
        for k in range(first, last):
            rows[k, 0], rows[k, 1] = _sums(entries[ys[k]], xs[k], own)
        for k in range(first, last):
            total, number = _sums(entries[:, xs[k]], ys[k], rows)
            mean[k] = total / max(number, np.float32(1))


@inner
def _sums(line, middle, values):  # type: ignore[no-untyped-def]
    """Of the values (N, 2) of the entries in a row or column, up to 2 pixels from its pixel `middle`."""
    first, second = np.float32(0), np.float32(0)
    for place in range(np.uint64(max(0, middle - 2)), np.uint64(min(len(line), middle + 3))):
        if line[place] >= 0:
            first += values[np.uint32(line[place]), 0]
            second += values[np.uint32(line[place]), 1]
    return first, second
