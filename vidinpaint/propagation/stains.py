"""`stained`: pixels beside a mask that what it covers has changed: contact shadows, reflections, soft edges.

They are no background. Where they are taken for it, they come back as dark streaks wherever the background is
propagated to. So every pixel beside a mask is compared with what other frames show in its place, seen farther away from
the mask.
"""

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.downscaling import downscaled, halved_flow
from vidinpaint.numerics.channels import channel_mean, pixels_in
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.morphology import dilate, parts_at
from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.fuse import candidate_weights, fuse, has_any
from vidinpaint.propagation.propagate import STRICT
from vidinpaint.propagation.trace import find_candidates

WIDTH = 24  # pixels beside a mask that are compared
SIGMA = 1.0  # blocks over which differences are averaged, so that grain and small errors of motion cancel out
CHANGED = 8 / 255  # mean difference from which on a pixel is stained
BLOCK = 2  # pixels of a side; blocks are compared instead of pixels


def stained(pixels: np.ndarray, masks: np.ndarray, flow: FlowPair) -> np.ndarray:
    """bool (T, H, W): stained pixels that are connected to a mask; the masks themselves are not among them.

    pixels float32 (T, H, W, 3) RGB in [0, 1], masks bool (T, H, W); flow: the background's motion alone.
    """
    small, covered = downscaled(pixels, masks, 1)
    hidden = dilate(covered, WIDTH // BLOCK)
    blocks = MaskPixels.of(hidden)  # also those under the masks: a trace ends early where it meets others
    with halved_flow(flow) as halved:
        candidates = find_candidates(small, hidden, blocks, blocks.index_map(hidden.shape), halved, STRICT)
    del halved  # large
    weights = candidate_weights(candidates)
    change, found = np.zeros(hidden.shape, np.float32), np.zeros_like(hidden)
    change[hidden], found[hidden] = (
        channel_mean(fuse(candidates, weights) - pixels_in(small, hidden)),
        has_any(weights),
    )
    return stacked(lambda one: _connected(*one), zip(masks, change, found & ~covered))


def _connected(mask: np.ndarray, change: np.ndarray, found: np.ndarray) -> np.ndarray:
    """bool (H, W): where the mean change of the found blocks (h, w) is large, in parts that touch the mask."""
    changed = found & (np.abs(local_mean(change, found, SIGMA)) > CHANGED)
    pixels = changed.repeat(BLOCK, 0).repeat(BLOCK, 1)[: mask.shape[0], : mask.shape[1]]
    between = dilate(pixels, 1, "square") & dilate(mask, 1, "square")  # in blocks that the mask covers in part
    return parts_at(mask, pixels | between) & ~mask
