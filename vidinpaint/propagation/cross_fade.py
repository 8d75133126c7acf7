"""`cross_fade`: from what one window has put under the mask to what the next one has, along the flow.

Two windows see other frames, so they may find other things behind a mask that hides them for long; the picture would
jump between them. The difference at their border is carried into the later window, and fades there. Only the difference
is carried, so that what moves in the window keeps moving; and only where it is larger than the window's own change from
frame to frame, so that neither grain nor that motion leaves a ghost.
"""

from collections.abc import Callable, Iterator

import cv2
import numpy as np

from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.numerics.channels import channel_mean, per_channel
from vidinpaint.numerics.morphology import distance_outside
from vidinpaint.numerics.resampling import warped

FRAMES = 16  # over which a difference fades, unless the window is shorter
AVERAGED = 13  # samples of the flow, side of the square in which differences are compared
MIN_JUMP = 1.5 / 255
MIN_RATIO, FEW = 3.0, 0.05
"""A jump has this times the mean square of the usual change, in more than this share of the mask."""
BORDER = 4  # samples of the flow inside a mask over which a difference sets in: beside it, the truth is in view
EARLIER_BORDER = 8  # the same where the previous mask ends inside this one, or its outline would be drawn


def cross_fade(
    previous: np.ndarray, frames: Callable[[int], np.ndarray], masks: np.ndarray, flow: FlowPair
) -> Iterator[np.ndarray]:
    """What to add to each of T frames but the last, float32 (H, W, 3); nothing at all if there is no jump.

    previous  float32 (H, W, 3): the frame before them, NaN where it was not inpainted
    frames    returns frame t, float32 (H, W, 3) in [0, 1]
    masks     bool (T, H, W), T >= 2: the pixels that may change
    flow      between the previous frame and the T frames
    """
    jump = _jump(previous, frames(0), frames(1), masks[0], flow)
    if not jump.any():
        return
    step, way = flow.step, np.zeros_like(flow.backward[0])  # leads from frame t to frame 0
    hidden = masks[:, ::step, ::step].astype(np.float32)
    share = hidden[0]
    for t, mask in enumerate(masks[:-1]):
        if t:  # what has come into view on the way is no longer in doubt
            back = flow.backward[t] / step
            way = flow.backward[t] + warped(way, back)
            share = warped(share, back, cv2.BORDER_CONSTANT) * hidden[t] * (flow.backward_error[t] < NOT_FOLLOWED)
        weight = (1 - (t + 1) / len(masks)) * share * np.minimum(distance_outside(hidden[t] > 0) / BORDER, 1)
        carried = warped(jump, _per_pixel(way, step, mask), cv2.BORDER_CONSTANT)
        yield carried * per_channel(_per_pixel(weight.astype(np.float32), step, mask) * mask)


def _jump(previous: np.ndarray, first: np.ndarray, second: np.ndarray, mask: np.ndarray, flow: FlowPair) -> np.ndarray:
    """float32 (H, W, 3): how the previous frame differs from the first, where that is more than the second does."""
    step = flow.step
    jump = warped(previous, _per_pixel(flow.backward[0], step, mask)) - first
    is_followed = _per_pixel((flow.backward_error[0] < NOT_FOLLOWED).astype(np.float32), step, mask) > 0.5
    was_inpainted = ~np.isnan(jump[..., 0])
    jump[~(mask & is_followed & was_inpainted)] = 0
    change = warped(second, _per_pixel(flow.forward[1], step, mask)) - first
    size, usual = (cv2.blur(channel_mean(each * each), (AVERAGED * step,) * 2) for each in (jump, change))
    usual += np.float32(MIN_JUMP**2)
    if np.count_nonzero(mask & (size > MIN_RATIO * usual)) <= FEW * np.count_nonzero(mask):
        return np.zeros_like(jump)
    share = 1 - usual / np.maximum(size, np.float32(1e-12))
    if (mask & ~was_inpainted).any():
        share *= np.minimum(distance_outside(was_inpainted | ~mask) / (EARLIER_BORDER * step), 1)
    return np.asarray(jump * per_channel(np.maximum(share, 0)))


def _per_pixel(samples: np.ndarray, step: int, mask: np.ndarray) -> np.ndarray:
    """Samples of the flow's grid, interpolated for the pixels of a mask."""
    if step == 1:
        return samples
    return np.ascontiguousarray(cv2.resize(samples, None, fx=step, fy=step)[: mask.shape[0], : mask.shape[1]])
