"""Computes colours under the masks of several frames from the space-time patches that were found for them.

As `vidinpaint.inpainters.exemplar.voting`: patches vote for colours and for differences of neighbouring pixels, and a
frame follows both, so that patches of different brightness join without a seam. Here the patches that vote for a frame
also come from the frames before and after it, which is what keeps frames alike (Wexler, Shechtman, Irani 2007,
Space-Time Completion of Video, section 3.2).
"""

import numpy as np

from vidinpaint.inpainters.exemplar.voting import Votes, relax
from vidinpaint.inpainters.video.space_time_matching import SpaceTimeSearch
from vidinpaint.numerics.kernels import allocating_kernel, run_in_ranges

DECAY = 0.8  # factor of the weight of a vote per pixel of depth of the centre of the patch
MIN_WEIGHT = 1e-300  # of a match: smaller numbers would underflow to zero


def inpaint_by_votes(
    search: SpaceTimeSearch,
    frames: np.ndarray,
    masks: np.ndarray,
    matches: np.ndarray,
    distances: np.ndarray,
    spread: float,
) -> None:
    """Replace the guess under the masks of frames, in place, by what all matches vote for.

    frames float32 (T, H, W, 4) in [0, 1], masks bool (T, H, W). Distances that differ by spread differ in weight by a
    factor of e: with a small spread the best patch decides, which is sharp; with a large one the mean.
    """
    costs = (distances - distances.min()) / max(spread, 1e-6) - search.depth * np.log(DECAY)
    weights = np.maximum(np.exp(-costs.astype(np.float64)), MIN_WEIGHT)
    run_in_ranges(_inpaint, len(frames), search, frames, masks, matches, weights)


def _inpaint(
    start: int,
    stop: int,
    search: SpaceTimeSearch,
    frames: np.ndarray,
    masks: np.ndarray,
    matches: np.ndarray,
    weights: np.ndarray,
) -> None:
    """Inpaint the frames from start to stop; other frames may be written meanwhile, as no match reads under a mask."""
    for t in range(start, stop):
        mask = masks[t]
        if mask.any():
            involved = mask.copy()
            involved[:-1] |= mask[1:]
            involved[:, :-1] |= mask[:, 1:]
            votes = Votes(*(np.zeros_like(frames[t]) for _ in range(3)))
            _vote(t, np.argwhere(involved).astype(np.int32), frames, search, matches, weights, votes)
            image = relax(frames[t], mask, votes)
            image[..., 3] = votes.value[..., 3]  # unlike light, texture does not continue across an edge
            frames[t][mask] = np.clip(image[mask], 0, 1)


@allocating_kernel
def _vote(t, pixels, frames, search, matches, weights, votes):  # type: ignore[no-untyped-def]
    """The mean votes for the pixels int32 (N, 2) of frame t, and for their differences from the next ones."""
    value, across, down = votes
    entry, shifts, radius = search.entry, search.shifts, search.radius
    count, height, width, channels = frames.shape
    duration = shifts.shape[1] // 2
    sums = np.empty((3, channels), np.float64)  # of the votes for value, across and down
    for n in range(len(pixels)):
        y, x = np.int64(pixels[n, 0]), np.int64(pixels[n, 1])
        total, total_across, total_down = 0.0, 0.0, 0.0
        sums[:] = 0
        for k in range(max(-duration, t - count + 1), min(duration, t) + 1):
            middle = t - k  # frame of the centre of patches that show frame t as their frame k
            top, left = y - shifts[middle, k + duration, 0], x - shifts[middle, k + duration, 1]
            for j in range(max(0, top - radius), min(height, top + radius + 1)):
                for i in range(max(0, left - radius), min(width, left + radius + 1)):
                    patch = entry[middle, j, i]
                    if patch < 0:
                        continue
                    s = matches[patch, 0]
                    v = matches[patch, 1] + shifts[s, k + duration, 0] + top - j
                    u = matches[patch, 2] + shifts[s, k + duration, 1] + left - i
                    weight = weights[patch]
                    source = frames[s + k]
                    total += weight
                    for c in range(channels):
                        sums[0, c] += weight * source[v, u, c]
                    if i > left - radius and x + 1 < width:  # the patch covers the next pixel too
                        total_across += weight
                        for c in range(channels):
                            sums[1, c] += weight * (source[v, u + 1, c] - source[v, u, c])
                    if j > top - radius and y + 1 < height:
                        total_down += weight
                        for c in range(channels):
                            sums[2, c] += weight * (source[v + 1, u, c] - source[v, u, c])
        for c in range(channels):
            value[y, x, c] = sums[0, c] / max(total, MIN_WEIGHT)
            across[y, x, c] = sums[1, c] / max(total_across, MIN_WEIGHT)
            down[y, x, c] = sums[2, c] / max(total_down, MIN_WEIGHT)
