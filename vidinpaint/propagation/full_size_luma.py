"""Luma at full size, which travels with the colours of a crop that is inpainted in blocks of pixels.

Large frames are inpainted in blocks of 2 x 2 or 4 x 4 pixels, which takes a fraction of the memory and the time. What
is finer than a block is nearly all in the luma; most videos do not even store finer colour. So wherever a block takes
its colour from another frame, its pixels take their luma from the same place, at full size.

Luma is int16 (T, h * block, w * block) for frames of h x w blocks: `WHITE` is 1, and `NO_LUMA` is unknown.
"""

import numpy as np

from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.resampling import repeated
from vidinpaint.numerics.warping import corner, cubic_weights
from vidinpaint.propagation.trace import Candidates

WHITE, NO_LUMA = 2**14, -1


def luma_codes(luma: np.ndarray, block: int) -> np.ndarray:
    """int16 of luma float32 (H, W) in [0, 1], whose edge is repeated to complete the blocks."""
    codes = (luma * np.float32(WHITE) + np.float32(0.5)).astype(np.int16)
    return np.pad(codes, [(0, -side % block) for side in codes.shape], "edge")


def forget_luma(luma: np.ndarray, blocks: np.ndarray) -> None:
    """Make the luma of one frame unknown in some of its blocks, bool (h, w); in place."""
    luma[repeated(blocks, len(luma) // len(blocks))] = NO_LUMA


def propagate_luma(
    luma: np.ndarray, hidden: np.ndarray, mask_pixels: MaskPixels, candidates: Candidates, weights: np.ndarray
) -> None:
    """Give the blocks `mask_pixels` the weighted mean luma of their candidates, in place.

    hidden   bool (T, h, w): blocks that are no sources, all of `mask_pixels` among them
    weights  float32 (N, 2) of the candidates; a block without any stays as it is
    """
    run_in_ranges(_propagate, len(luma), luma, hidden, mask_pixels.arrays, candidates, weights)


@kernel
def _propagate(start, stop, luma, hidden, mask_pixels, candidates, weights):  # type: ignore[no-untyped-def]
    offsets, ys, xs = mask_pixels
    block = luma.shape[1] // hidden.shape[1]
    for t in range(start, stop):
        for k in range(offsets[t], offsets[t + 1]):
            total = np.float32(0)
            for side in range(2):
                if weights[k, side] > 0:
                    total += weights[k, side]
                    source, (x, y) = candidates.frame[k, side], candidates.position[k, side]
                    target = luma[t, block * ys[k] : block * ys[k] + block, block * xs[k] : block * xs[k] + block]
                    _mix_in(luma[source], hidden[source], x, y, weights[k, side] / total, target)


@inner
def _mix_in(luma, hidden, x, y, share, target):  # type: ignore[no-untyped-def]
    """Move the target (block, block) by a share towards the pixels of the block at (x, y); cubic."""
    block = len(target)
    top, bottom, left, right = _known_around(hidden, x, y)
    first_row, first_column = int(block * y), int(block * x)
    down, across = cubic_weights(np.float32(block * y - first_row)), cubic_weights(np.float32(block * x - first_column))
    for j in range(block):
        for i in range(block):
            value = np.float32(0)
            for v in range(4):
                row, line = np.uint64(min(max(first_row + j + v - 1, block * top), block * bottom - 1)), np.float32(0)
                for u in range(4):
                    column = np.uint64(min(max(first_column + i + u - 1, block * left), block * right - 1))
                    line += across[u] * np.float32(luma[row, column])
                value += down[v] * line
            target[j, i] = max(target[j, i] + share * (value - target[j, i]) + 0.5, 0)


@inner
def _known_around(hidden, x, y):  # type: ignore[no-untyped-def]
    """Top, bottom, left, right, half-open: 4 x 4 blocks around (x, y) if they are known, else the 2 x 2 that are."""
    h, w = hidden.shape
    row, column = int(np.int64(corner(y, h))), int(np.int64(corner(x, w)))
    top, bottom, left, right = max(row - 1, 0), min(row + 3, h), max(column - 1, 0), min(column + 3, w)
    for j in range(top, bottom):
        for i in range(left, right):
            if hidden[j, i]:
                return row, min(row + 2, h), column, min(column + 2, w)
    return top, bottom, left, right
