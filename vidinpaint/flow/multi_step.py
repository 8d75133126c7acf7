"""Multi-step flow: slow motion is measured between frames that lie apart, and the steps between them add up to that.

From one frame to the next, flow errs by some hundredths of a pixel, and always the same way; a camera that creeps even
seems to rest. Under a mask that stays, a slow background is followed for a hundred frames, and arrives pixels off its
place. Flow over several frames errs hardly more than that over one. So it is estimated as well, improved in the same
way if it is still slow, and its difference to the chain of single steps is spread evenly over these. Source: Crivelli,
Fradet, Conze, Robert, Pérez 2015, Robust Optical Flow Integration (multi-step flow).
"""

from collections.abc import Callable
from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.core.flow_pair import GRID, FlowPair, sampled_flow
from vidinpaint.flow.inertia import BLOCK, add_in_blocks
from vidinpaint.flow.static_pairs import repeated_pictures
from vidinpaint.numerics.channels import grey_levels, lengths
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_any, block_means, warped
from vidinpaint.numerics.same_view import compare_views
from vidinpaint.numerics.threads import in_threads

Estimate = Callable[[np.ndarray, np.ndarray], FlowPair]
STEP = 5  # frames, about, over which flow is estimated
RESTS = 2.0  # pixels within which a picture only trembles, as in a projector
FAST = 3.0  # pixels per frame that are no longer slow
HARDLY = 0.2  # pixels per frame below which even short traces, and those along a plane, drift
MIN_EQUAL_SHARE, MAX_SHIFT = 0.4, 0.25  # by `compare_views`, of a camera on a tripod, even before a crowd
OFTEN = 0.25  # share of the hidden flow that must be slow, or of the pairs that must seem static
MAX_GAP = 1.5
"""Pixels between the long flow and the chain, from which on one of them has followed another thing. Each step that
seemed to rest adds as much: it has not been measured."""
CREEPS = 0.01  # pixels per frame under the masks, from which on pairs that seemed static are not
LIGHT, MAX_DIFFERENCE = 9, 10 / 255  # pixels over which a change of light is left out of a match; limit of the rest
RIM, SIGMA = 5, 5.0  # pixels beside the masks that are not compared; blocks over which matches are
WORSE = 0.2 / 255  # difference of a match, beyond that of the chain, at which the long flow is dropped


def with_multi_step(flow: FlowPair, estimate: Estimate, frames: np.ndarray, masks: np.ndarray, stay: bool) -> FlowPair:
    """The flow with less drift where it is slow; it takes over the arrays of a flow whose step is 1, and changes them.

    estimate  gives the flow of some of the frames, and their masks
    frames    float32 (T, H, W, 3) RGB in [0, 1]; what they show under the masks plays no part
    masks     bool (T, H, W), True = unknown
    stay      whether the masks do. Under others traces are short, and only a camera that hardly moves is examined
    """
    if len(frames) <= STEP or not masks.any() or not _may_drift(flow, frames, masks, stay):
        return flow
    ends = np.linspace(0, len(flow.static), round(len(flow.static) / STEP) + 1).round().astype(int)
    frames, masks = frames[ends], masks[ends]
    long = with_multi_step(estimate(frames, masks), estimate, frames, masks, stay)
    static, resting = flow.static.copy(), flow.static & ~repeated_pictures(flow.static)

    def correct(number: int) -> None:
        both = slice(number, number + 2)
        first, last = ends[both]
        steps = flow.cut(slice(first, last + 1))
        unmeasured = resting[first:last] & ~_has_jolt(steps)
        gap = _gap(steps, long.cut(both), frames[both], masks[both], MAX_GAP * (1 + int(unmeasured.sum())))
        if _creeps(gap / (last - first), masks[number]):
            static[first:last] &= ~unmeasured
        _spread(gap, steps, ~static[first:last])

    in_threads(correct, np.flatnonzero(~long.static).tolist())
    return replace(flow, static=static)


def _may_drift(flow: FlowPair, frames: np.ndarray, masks: np.ndarray, stay: bool) -> bool:
    """Whether the camera creeps, many pairs seem static, or the masks stay and what they hide leaves slowly."""
    (places,) = block_any(masks.max(0, keepdims=True), GRID)
    hidden = sampled_flow(flow.forward, GRID)[:, places]
    speed = lengths(hidden)
    if np.median(speed) < HARDLY and _has_moved(frames, masks):
        return True
    if flow.background:
        return False
    if flow.static.mean() > OFTEN:
        return True
    return bool(stay and np.mean(speed < FAST) > OFTEN and np.median(lengths(np.ptp(hidden.cumsum(0), 0))) > RESTS)


def _has_moved(frames: np.ndarray, masks: np.ndarray) -> bool:
    """Whether the last frame shows another view than the first: a camera on a tripod needs no further flow."""
    equal, shift = compare_views(grey_levels(frames[0]), grey_levels(frames[-1]), ~dilate(masks[0] | masks[-1], 1))
    return equal < MIN_EQUAL_SHARE or shift > MAX_SHIFT


def _has_jolt(steps: FlowPair) -> np.bool_:
    """Whether something is fast in one of them: a gap is then its doing, and the rest before and after it is real."""
    return np.any(lengths(sampled_flow(steps.forward, GRID)) > FAST)


def _creeps(drift: np.ndarray, mask: np.ndarray) -> bool:
    """Whether most of a mask bool (H, W) does; drift float32 (h, w, 2): pixels per frame, in blocks."""
    hidden = block_means(mask.astype(np.float32), BLOCK)
    return bool(hidden[lengths(drift) > CREEPS].sum() > hidden.sum() / 2)


def _gap(steps: FlowPair, long: FlowPair, frames: np.ndarray, masks: np.ndarray, largest: float) -> np.ndarray:
    """float32 (h, w, 2), pixels in blocks: what the chain of steps lacks, as far as the long flow can be trusted.

    long     the flow over all steps; frames, masks: the two at its ends
    largest  pixels of a gap that counts half
    """
    (direct,), chain = long.forward, block_means(steps.forward[0], BLOCK)
    for step in steps.forward[1:]:
        chain += warped(block_means(step, BLOCK), chain / BLOCK)
    gap, speed = block_means(direct, BLOCK) - chain, lengths(chain) / len(steps.forward)
    doubt = (1 + (lengths(gap) / largest) ** 4) * (1 + (speed / FAST) ** 4)
    trust = block_means(long.forward_ok[0].astype(np.float32), BLOCK) / doubt
    trust *= _fit(direct, cv2.resize(chain, None, fx=BLOCK, fy=BLOCK)[: len(direct), : direct.shape[1]], frames, masks)
    return np.asarray(cv2.GaussianBlur(gap * trust[..., None], (0, 0), 1))


def _fit(long: np.ndarray, chain: np.ndarray, frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """float32 (h, w) in [0, 1]: 1 unless the known pixels near a block match worse along the long flow."""
    first, second = (cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY) * ~mask for frame, mask in zip(frames, masks))

    def costs(flow: np.ndarray) -> np.ndarray:
        difference = warped(second, flow) - first
        return np.asarray(np.minimum(np.abs(difference - cv2.blur(difference, (LIGHT, LIGHT))), MAX_DIFFERENCE))

    unknown = dilate(masks[0] | (warped(masks[1].astype(np.float32), long) > 0), RIM)
    known = block_means(unknown.astype(np.float32), BLOCK) == 0
    loss = local_mean(block_means(costs(long) - costs(chain), BLOCK), known, SIGMA)
    return np.asarray(np.clip(1 - loss / WORSE, 0, 1))


def _spread(gap: np.ndarray, steps: FlowPair, moving: np.ndarray) -> None:
    """Add a `_gap` to the steps that are moving, bool (n,), in place; to both directions alike: their errors hold."""
    share = gap / max(1, int(moving.sum()))
    for forward, backward, moves in zip(steps.forward, steps.backward, moving):
        arrived = warped(share, block_means(backward, BLOCK) / BLOCK)
        if moves:
            add_in_blocks(forward, share)
            add_in_blocks(backward, -arrived)
        share = arrived
