"""`follows_background`: whether what is hidden moves with the background alone, or as the pixels beside the masks do.

Beside an object that is removed lie its shadow and its soft edge, and they move with it. Motion that is completed from
there leads to the object again, and never to what it hides. Along the right motion, the frames before and after show
the same colour, and most pixels are found: so both motions are tried.
"""

import numpy as np

from vidinpaint.core.flow_pair import FirstFlow, FlowPair
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.morphology import changed
from vidinpaint.propagation.agreement import local_difference
from vidinpaint.propagation.fuse import candidate_weights, has_any, has_both
from vidinpaint.propagation.propagate import STRICT
from vidinpaint.propagation.trace import find_candidates

MIN_CHANGES = 0.25  # of all pairs of frames, in which the mask of an object changes
MAX_COST_RATIO, MAX_COST_RATIO_LOOSE = 0.92, 0.8
"""Of the background's motion to the other; the same under masks that are not known to outline an object, where what
moves beside them is likely to be behind them as well."""
MAX_COST_RATIO_HIDDEN = 1.01  # the same if the masks hide all that moves: only a worse result speaks against it
COMPARED = 300_000  # masked pixels that are tried, about, in frames spread over the window
ONE_SIDED, UNSEEN = 10 / 255, 30 / 255  # cost of pixels that one direction shows, or none


def follows_object(masks: np.ndarray) -> bool:
    """Whether masks, bool (T, H, W), change from frame to frame; text, logos and boxes stay in place."""
    return bool(np.count_nonzero(changed(masks)[1:]) > MIN_CHANGES * (len(masks) - 1))


def follows_background(frames: np.ndarray, masks: np.ndarray, flow: FirstFlow, outlined: bool = True) -> bool:
    """Whether to use `flow.background` instead of `flow.completed`.

    frames float32 (T, H, W, 3) RGB in [0, 1], masks bool (T, H, W), True = unknown; outlined: see `first_flow`.
    """
    if flow.completed is flow.background:
        return False
    step = -(-int(masks.sum()) // COMPARED)
    mask_pixels = MaskPixels.of(masks, slice(0, None, step))
    index = mask_pixels.index_map(masks.shape)
    hidden = masks.copy()  # writable, for which kernels are compiled
    one, other = (_cost(frames, hidden, mask_pixels, index, each) for each in (flow.completed, flow.background))
    if flow.hides_all:
        return other <= MAX_COST_RATIO_HIDDEN * one
    return other < (MAX_COST_RATIO if outlined else MAX_COST_RATIO_LOOSE) * one


def _cost(frames: np.ndarray, hidden: np.ndarray, mask_pixels: MaskPixels, index: np.ndarray, flow: FlowPair) -> float:
    """How far the colours from before and after differ, in the mean of the mask pixels; see ONE_SIDED and UNSEEN.

    hidden  bool (T, H, W): pixels that are no sources
    """
    candidates = find_candidates(frames, hidden, mask_pixels, index, flow, STRICT)
    weights = candidate_weights(candidates)
    difference = local_difference(index, mask_pixels, candidates, weights)
    return float(np.where(has_both(weights), difference, np.where(has_any(weights), ONE_SIDED, UNSEEN)).mean())
