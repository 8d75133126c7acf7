"""Mismatch: how far what is around a propagated pixel differs from what is around its source.

Where the two places are the same place of the scene, the known pixels around them are alike. Where something has moved
in between, or the flow is wrong, they are not, and the propagated colour is not to be trusted either.
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel, run_in_ranges
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.warping import all_known, bilinear
from vidinpaint.propagation.trace import Candidates

REACH = 13  # pixels around a masked one in which known ones are compared
MOST, LEAST = 12, 6  # known pixels that are compared: the nearest
STEP = 4  # pixels between the places that are compared: means over many of them are used


def measure_mismatch(
    pixels: np.ndarray,
    unknown: np.ndarray,
    mask_pixels: MaskPixels,
    candidates: Candidates,
    weights: np.ndarray,
    mismatch: np.ndarray,
) -> None:
    """Write the mean squared difference of colours into mismatch float32 (T, H, W), except where that is NaN.

    Nothing is written between the places that are compared, and where too few pixels nearby are known. pixels
    float32 (T, H, W, 3) in [0, 1], unknown bool (T, H, W); weights float32 (N, 2) of the two directions, 0 where a
    direction found nothing.
    """
    entries = np.flatnonzero((mask_pixels.y % STEP == 0) & (mask_pixels.x % STEP == 0))
    t, y, x = (each[entries] for each in (mask_pixels.t, mask_pixels.y, mask_pixels.x))
    weights = np.where(np.isnan(mismatch[t, y, x])[:, None], 0, weights[entries])
    found = np.full(weights.shape, -1, np.float32)
    places = entries, t, y, x
    run_in_ranges(_compare, len(t), pixels, unknown, places, candidates, weights, _nearest_first(), found)
    weights = np.where(found >= 0, weights, 0)
    total = weights.sum(1)
    measured = total > 0
    means = (weights * found).sum(1)[measured] / total[measured]
    mismatch[t[measured], y[measured], x[measured]] = means


def set_matching(mismatch: np.ndarray, pixels: np.ndarray) -> None:
    """Write into mismatch float32 (H, W), at the same places, that the given pixels bool (H, W) need no source."""
    places = mismatch[::STEP, ::STEP]
    places[pixels[::STEP, ::STEP] & ~np.isnan(places)] = 0


def _nearest_first() -> np.ndarray:
    """int64 (n, 2): steps (dy, dx) to every other pixel within REACH."""
    y, x = np.mgrid[-REACH : REACH + 1, -REACH : REACH + 1].reshape(2, -1)
    square = x**2 + y**2
    chosen = ((x + y) % 2 == 0) & (square <= REACH**2)
    order = np.lexsort((x[chosen], y[chosen], square[chosen]))
    return np.ascontiguousarray(np.stack([y[chosen], x[chosen]], 1)[order], np.int64)


@kernel
def _compare(start, stop, pixels, unknown, places, candidates, weights, steps, found):  # type: ignore[no-untyped-def]
    """found (N, 2): mean squared difference between the pixels around each place and those around its sources."""
    entries, ts, ys, xs = places
    _, H, W = unknown.shape
    third = np.float32(1 / 3)
    for k in range(start, stop):
        for side in range(2):
            if weights[k, side] <= 0:
                continue
            source = candidates.frame[entries[k], side]
            total, count = np.float32(0), 0
            for entry in range(len(steps)):
                y, x = ys[k] + steps[entry, 0], xs[k] + steps[entry, 1]
                if not (0 <= y < H and 0 <= x < W) or unknown[ts[k], y, x]:
                    continue
                u = candidates.position[entries[k], side, 0] + np.float32(steps[entry, 1])
                v = candidates.position[entries[k], side, 1] + np.float32(steps[entry, 0])
                if not (0 <= u <= W - 1 and 0 <= v <= H - 1) or not all_known(unknown[source], u, v):
                    continue
                for c in range(3):
                    step = bilinear(pixels[source, :, :, c], u, v) - pixels[ts[k], y, x, c]
                    total += third * step * step
                count += 1
                if count == MOST:
                    break
            if count >= LEAST:
                found[k, side] = total / np.float32(count)
