"""`stained`: pixels beside a mask that what it covers has changed: contact shadows, reflections, soft edges.

They are no background. Where they are taken for it, they come back as dark streaks wherever the background is
propagated to. So every pixel beside a mask is compared with what other frames show in its place, seen farther away from
the mask.
"""

import cv2
import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.morphology import dilate, parts_at
from vidinpaint.propagation.fuse import candidate_weights, fuse, has_any
from vidinpaint.propagation.propagate import STRICT
from vidinpaint.propagation.trace import find_candidates

WIDTH = 24  # pixels beside a mask that are compared
AVERAGED = (7, 7)  # pixels over which differences are averaged, so that grain and small errors of motion cancel out
CHANGED = 8 / 255  # mean difference from which on a pixel is stained
GRID = 2  # pixels between those that are compared
PART = 16  # frames that are compared at once


def stained(pixels: np.ndarray, masks: np.ndarray, flow: FlowPair) -> np.ndarray:
    """bool (T, H, W): stained pixels that are connected to a mask; the masks themselves are not among them.

    pixels float32 (T, H, W, 3) RGB in [0, 1], masks bool (T, H, W); flow: the background's motion alone.
    """
    hidden = dilate(masks, WIDTH)
    beside, result = np.zeros(masks.shape, bool), np.zeros(masks.shape, bool)
    beside[:, ::GRID, ::GRID] = (hidden & ~masks)[:, ::GRID, ::GRID]
    for start in range(0, len(masks), PART):
        mask_pixels = MaskPixels.of(beside, slice(start, start + PART))
        if not len(mask_pixels):
            continue
        index = mask_pixels.index_map(masks.shape)
        candidates = find_candidates(pixels, hidden, mask_pixels, index, flow, STRICT)
        weights = candidate_weights(candidates)
        t, y, x = mask_pixels.t, mask_pixels.y, mask_pixels.x
        found = has_any(weights)
        change = np.where(found, channel_mean(fuse(candidates, weights) - pixels[t, y, x]), 0)
        for frame in range(start, min(start + PART, len(masks))):
            own = slice(*mask_pixels.offsets[frame : frame + 2])
            result[frame] = _connected(masks[frame], y[own], x[own], change[own], found[own])
    return result


def _connected(mask: np.ndarray, y: np.ndarray, x: np.ndarray, change: np.ndarray, found: np.ndarray) -> np.ndarray:
    """bool (H, W): where the mean change is large, in parts that touch the mask."""
    total, count = np.zeros((2, *mask.shape), np.float32)
    total[y, x], count[y, x] = change, found
    mean = cv2.blur(total, AVERAGED) / np.maximum(cv2.blur(count, AVERAGED), np.float32(1e-3))
    changed = (np.abs(mean) > CHANGED) & dilate(count > 0, GRID // 2, "square")
    return parts_at(mask, changed) & ~mask
