"""`add_inertia`: what goes under a mask keeps its motion, and so does what comes out of it, back in time.

Completion in each pair of frames guesses from the pixels beside the mask, anew in every frame. But what is hidden was
seen to move before and after. So velocities are carried along themselves, forward and backward in time, and change on
the way as those around them do, however the camera shakes. The three estimates of each place, from beside it, the past
and the future, are averaged by their precision, as in a two-filter smoother (Fraser and Potter 1969, The Optimum
Linear Smoother as a Combination of Two Optimum Linear Filters). A guess from beside is less precise deep in the mask
and where the flow around it varies; one that is carried, where the accelerations around it do.
"""

from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.flow.planar import planar_part
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import bounding_box, distance_outside
from vidinpaint.numerics.resampling import block_means, warped
from vidinpaint.numerics.threads import in_threads
from vidinpaint.numerics.warping import around

BLOCK = 4  # pixels of the side of a block, which has one velocity
AROUND = 4.0  # blocks: sigma of the surroundings that tell how motion varies
MIN_VARIANCE = 5e-4  # pixels squared: of a velocity that was measured, and what each frame adds to it
OTHER_THING = 0.2  # share of its squared difference from a carried velocity that is added to the variance of a guess
MIN_COVERED = 0.3  # share of a block at which others arrive; below it, precision falls with that share
NEGLIGIBLE = 0.02  # pixels: a slope or an acceleration that is as good as none
LASTING = 0.25  # variance per frame over the square of the typical acceleration, most of which is error of the flow
GUESSED, GUESSED_STAYING = 2.0, 0.2
"""Variance of a guess over the square of what the typical slope adds up to at its depth. The same under masks that
stay: these hide a place until what is carried has drifted away, so guesses must count more."""
OCCLUSION = 6.0
"""Pixels per frame between a guess and a carried velocity from which on one thing is taken to cover another. Their mean
would lead traces from one to the other, which a jump of the flow ends."""
SHARED = 1.0  # pixels per frame squared: an acceleration beside the mask of which what is hidden shares half


class _Estimate(NamedTuple):
    """Of the blocks of a frame: velocity float32 (h, w, 2) in pixels, and its inverse variance float32 (h, w)."""

    velocity: np.ndarray
    precision: np.ndarray


class _Guess(NamedTuple):
    """The flow as it was completed; depth float32 (h, w): blocks by which its two ends lie under masks, in the mean."""

    estimate: _Estimate
    depth: np.ndarray

    @classmethod
    def of(cls, flow: np.ndarray, own_depth: np.ndarray, other_depth: np.ndarray, doubt: float) -> "_Guess":
        velocity = block_means(flow, BLOCK)
        depth = (own_depth + warped(other_depth, velocity / BLOCK)) / 2
        slopes = (lengths(cv2.Sobel(velocity, -1, x, 1 - x, scale=1 / 8)) for x in (0, 1))
        slope = _typical(np.hypot(*slopes), depth < 0.5)
        return cls(_Estimate(velocity, 1 / (MIN_VARIANCE + doubt * (slope * depth) ** 2)), depth)


class _Acceleration(NamedTuple):
    """In a frame, the same in both directions of time: the expected one, float32 (h, w, 2), and its variance."""

    mean: np.ndarray
    variance: np.ndarray

    @classmethod
    def of(cls, backward: _Guess, forward: _Guess) -> "_Acceleration":
        """From the flow out of one frame, in both directions."""
        measured = forward.estimate.velocity + backward.estimate.velocity
        known = np.maximum(forward.depth, backward.depth) < 0.5
        camera = planar_part(measured, known, known.shape)  # an even pan, too, slows things down towards the middle
        own = measured - camera
        mean = camera + local_mean(own / (1 + (lengths(own) / SHARED) ** 2)[..., None], known, AROUND)
        return cls(mean, MIN_VARIANCE + LASTING * _typical(lengths(measured - mean), known) ** 2)


def add_inertia(
    forward: np.ndarray, backward: np.ndarray, masks: np.ndarray, still: np.ndarray, follows: bool = True
) -> None:
    """Improve completed flow, both float32 (T - 1, H, W, 2) as in `FlowPair`, in place, where it is hidden.

    masks bool (T, H, W), True = unknown; still bool (T - 1,): pairs between which nothing moves, such as repeated
    frames. Their flow stays, and motion goes on after them. follows: whether the masks move. Default: True
    """
    pairs = np.flatnonzero(~still).tolist()
    if len(pairs) < 2:
        return
    depth, doubt = in_threads(block_depth, masks), GUESSED if follows else GUESSED_STAYING
    ahead = in_threads(lambda t: _Guess.of(forward[t], depth[t], depth[t + 1], doubt), pairs)
    behind = in_threads(lambda t: _Guess.of(backward[t], depth[t + 1], depth[t], doubt), pairs)
    changes = in_threads(lambda both: _Acceleration.of(*both), zip(behind, ahead[1:]))
    ways = (ahead, changes), (behind[::-1], changes[::-1])
    (leaving, arrived), (leaving_back, arrived_back) = in_threads(lambda way: _carried(*way), ways)
    in_threads(lambda one: _correct(*one), zip((forward[t] for t in pairs), ahead, leaving, arrived_back[::-1]))
    in_threads(lambda one: _correct(*one), zip((backward[t] for t in pairs), behind, leaving_back[::-1], arrived))


def block_depth(mask: np.ndarray) -> np.ndarray:
    """float32 (h, w): how many blocks each one lies in a mask bool (H, W); less than 1 on its edge."""
    share = block_means(mask.astype(np.float32), BLOCK)
    return np.where(share > 0.5, np.minimum(distance_outside(share > 0.5), max(share.shape)), 2 * share)


def _typical(sizes: np.ndarray, known: np.ndarray) -> np.ndarray:
    """The geometric mean of the known sizes, float32 (h, w), around each block; far from all, that of the picture."""
    logarithms = np.log(sizes + NEGLIGIBLE)
    overall = logarithms[known].mean() if known.any() else np.float32(0)
    return np.asarray(np.exp(overall + local_mean(logarithms - overall, known, AROUND)))


def _carried(guesses: Sequence[_Guess], changes: Sequence[_Acceleration]) -> tuple[list[_Estimate], list[_Estimate]]:
    """For each pair: the flow that earlier pairs predict; and the flow back from its end, with its own guess."""
    first = guesses[0].estimate
    leaving, arrived = [_Estimate(first.velocity, np.zeros_like(first.precision))], []
    for guess, change in zip(guesses, [*changes, None]):
        velocity, precision = _moved(_combined(leaving[-1], guess))
        arrived.append(_Estimate(-velocity, precision))
        if change:
            leaving.append(_Estimate(velocity + change.mean, precision / (1 + precision * change.variance)))
    return leaving, arrived


def _combined(carried: _Estimate, guess: _Guess) -> _Estimate:
    """Mostly the more precise one. Precisions do not add up: guesses of consecutive frames make the same errors.

    A guess that is far from what is carried tells of another thing, and counts less.
    """
    difference = carried.velocity - guess.estimate.velocity
    doubt = OTHER_THING * np.minimum(guess.depth, 1) * (carried.precision > 1) * lengths(difference) ** 2
    precision = 1 / (1 / guess.estimate.precision + doubt)
    share = carried.precision**2 / (carried.precision**2 + precision**2)
    velocity = guess.estimate.velocity + share[..., None] * difference
    return _Estimate(velocity, precision + share * (carried.precision - precision))


def _moved(estimate: _Estimate) -> _Estimate:
    """The estimate where its velocities lead; where several meet, the precise ones prevail."""
    sums = np.zeros((*estimate.precision.shape, 4), np.float32)
    _splat(*estimate, sums)
    return _Estimate(sums[..., :2] / (sums[..., 2:3] + 1e-12), sums[..., 2] / np.maximum(sums[..., 3], MIN_COVERED))


def _correct(flow: np.ndarray, guess: _Guess, *others: _Estimate) -> None:
    """Draw the hidden part of one field (H, W, 2) towards the weighted mean of all estimates."""
    own = guess.estimate
    weight = np.minimum(guess.depth, 1) / (own.precision + sum(other.precision for other in others))
    change = np.zeros_like(own.velocity)
    for other in others:
        difference = other.velocity - own.velocity
        change += (weight * other.precision / (1 + (lengths(difference) / OCCLUSION) ** 4))[..., None] * difference
    add_in_blocks(flow, change)


def add_in_blocks(flow: np.ndarray, change: np.ndarray, side: int = BLOCK) -> None:
    """Add the change of each block of side x side pixels, float32 (h, w, 2), to a field (H, W, 2); bilinear."""
    if box := bounding_box(lengths(change) > 0):
        box = box.expanded(1, 1, *change.shape[1::-1])
        part = flow[side * box.y :, side * box.x :][: side * box.height, : side * box.width]
        part += cv2.resize(change[box.slices], None, fx=side, fy=side)[: part.shape[0], : part.shape[1]]


@kernel
def _splat(velocity, precision, sums):  # type: ignore[no-untyped-def]
    """Add to sums (h, w, 4) where each block arrives: velocity times precision, precision, and 1."""
    height, width = precision.shape
    for row in range(height):
        for column in range(width):
            u, v = velocity[row, column]
            x, y = np.float32(column + u / BLOCK), np.float32(row + v / BLOCK)
            if not (-0.5 < x < width - 0.5 and -0.5 < y < height - 0.5):
                continue
            x = min(max(x, np.float32(0)), np.float32(width - 1))  # beyond the edge, shares would be negative
            y = min(max(y, np.float32(0)), np.float32(height - 1))
            x0, y0, x1, y1, a, b, c, d = around(x, y, height, width)
            for i, j, share in ((x0, y0, a), (x1, y0, b), (x0, y1, c), (x1, y1, d)):
                weight = share * precision[row, column]
                sums[j, i, 0] += weight * u
                sums[j, i, 1] += weight * v
                sums[j, i, 2] += weight
                sums[j, i, 3] += share
