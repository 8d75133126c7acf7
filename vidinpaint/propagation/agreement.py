"""How far the two directions of time agree on the colour of a pixel."""

import numpy as np

from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.simd import filled, load, prefetch, store, total
from vidinpaint.numerics.threads import shared_out
from vidinpaint.propagation.fuse import has_both
from vidinpaint.propagation.trace import Candidates


def local_difference(
    index: np.ndarray, mask_pixels: MaskPixels, candidates: Candidates, weights: np.ndarray
) -> np.ndarray:
    """float32 (N,): mean colour difference of the two directions over 5 x 5 pixels; zero if no pixel has both.

    index int32 (T, H, W): the entry of each pixel in `mask_pixels`, or -1. Of the five rows, those count whose
    middle pixel is in the list.
    """
    mean = np.zeros(len(mask_pixels), np.float32)

    def of_frame(t: int) -> None:
        own = slice(*mask_pixels.offsets[t : t + 2].tolist())
        if has_both(weights[own]).any():
            room, places = np.empty((2, len(mean[own]), 2), np.float32), (mask_pixels.y[own], mask_pixels.x[own])
            _take_mean(index[t], own.start, places, candidates.colour[own], weights[own], room, mean[own])

    shared_out(of_frame, np.flatnonzero(np.diff(mask_pixels.offsets)).tolist())
    return mean


@kernel
def _take_mean(index, first, places, colour, weights, room, mean):  # type: ignore[no-untyped-def]
    """For one frame, whose entries the index counts from `first`; room (2, N, 2): for sums and numbers of differences.

    Those of a row are summed once, for the five pixels above and below that need them.
    """
    (ys, xs), own, rows, (H, W) = places, room[0], room[1], index.shape
    for k in range(len(mean)):
        prefetch(index, (ys[k], xs[k]))
        counts = np.float32(min(weights[k, 0], weights[k, 1]) > 0)
        apart = total(abs(load(colour, (k, 0, 0), 3) - load(colour, (k, 1, 0), 3)))
        own[k, 0], own[k, 1] = counts * apart / np.float32(3), counts
    for k in range(len(mean)):
        sums = filled(0.0, 2)
        for step in range(-2, 3):
            entry = index[np.uint32(ys[k]), np.uint32(xs[k] + step)] if 0 <= xs[k] + step < W else -1
            if entry >= 0:
                sums += load(own, (entry - first, 0), 2)
        store(rows, (k, 0), sums)
    for k in range(len(mean)):
        sums = filled(0.0, 2)
        for step in range(-2, 3):
            entry = index[np.uint32(ys[k] + step), np.uint32(xs[k])] if 0 <= ys[k] + step < H else -1
            if entry >= 0:
                sums += load(rows, (entry - first, 0), 2)
        mean[k] = sums[0] / max(sums[1], np.float32(1))
