"""`shadow_stubs`: the short shadow at the feet of somebody who stands, whose ground no frame shows without it.

Left behind, it is a dark spot that moves about by itself. It can only be recognised by its looks: it is darker
than the plain ground on all its sides, of the same hue, and at the foot of the mask in most frames. A kerb or a line
goes on beyond the reach, and is left alone; a dark stone that touches the feet all the time is not. The network is not
sure of such a spot, where nothing moves.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_max, channel_mean, channel_min
from vidinpaint.numerics.lower_parts import QUARTER, lower_parts
from vidinpaint.numerics.morphology import bounding_box, dilate, parts_at
from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.shadows.along_object import along_object, centres_of

THICKEST = np.ones((13, 1), np.uint8)  # what is darker than the pixels above and below it must fit into this
MIN_GAIN, MAX_GAIN = 0.12, 0.88  # of a shadow against that ground
MAX_TINT = 1.28  # largest ratio of the gains of two colours
BLACK = 0.01  # added to both, so that noise has no large ratio
PENUMBRA = 3  # pixels around a shadow that are still a little darker
DECAY, TRACE = 0.7, 0.02  # see `along_object`: a stub counts for six frames before and after
MIN_PIXELS = 6
BORDER = 2  # pixels around a shadow that are neither shadow nor ground; as many beyond them must be ground
MAX_SPREAD = 0.5  # of the brightness of that ground, without its darkest and brightest tenth, relative to the darkening
MIN_FRAMES = 0.5  # share of those with a mask


def shadow_stubs(frames: np.ndarray, masks: np.ndarray, seen: np.ndarray, reach: int) -> np.ndarray:
    """bool (T, H, W): such shadows, with their penumbra.

    frames  float32 (T, H, W, 3) RGB in [0, 1]
    masks   bool (T, H, W), True = the object that is removed
    seen    bool (T, H, W): where other frames show the ground, and have decided already
    reach   pixels from the masks within which a shadow ends
    """
    stubs = stacked(lambda one: _stubs(*one, reach), zip(frames, masks, seen))
    if np.count_nonzero(stubs.any((1, 2))) < MIN_FRAMES * np.count_nonzero(masks.any((1, 2))):
        return np.zeros_like(masks)
    # One that is missed in a frame would be a source for all others.
    lasting = along_object(stubs.astype(np.float32), centres_of(masks), DECAY) > TRACE
    return dilate(lasting & masks.any((1, 2), keepdims=True), PENUMBRA)


def _stubs(frame: np.ndarray, mask: np.ndarray, seen: np.ndarray, reach: int) -> np.ndarray:
    """bool (H, W): those of one frame."""
    stubs, box = np.zeros_like(mask), bounding_box(mask)
    if not box:
        return stubs
    region = box.expanded(reach, reach, *mask.shape[::-1]).slices
    frame, mask, seen = frame[region], mask[region], seen[region]
    brightness = np.where(mask, 0, channel_mean(frame))
    dark = (brightness < MAX_GAIN * cv2.morphologyEx(brightness, cv2.MORPH_CLOSE, THICKEST)) & ~mask
    elsewhere = ~dilate(mask, max(0, reach - 1)) | ~lower_parts(mask, QUARTER)
    dark &= parts_at(dilate(mask, 1), dark) & ~parts_at(dark & elsewhere, dark)
    _, labels, stats, _ = cv2.connectedComponentsWithStats(dark.view(np.uint8))
    for label in 1 + np.flatnonzero(stats[1:, cv2.CC_STAT_AREA] >= MIN_PIXELS):
        near = Box(*stats[label, :4].tolist()).expanded(2 * BORDER, 2 * BORDER, *mask.shape[::-1]).slices
        spot = labels[near] == label
        if seen[near][spot].mean() < 0.5 and _is_shadow(frame[near], spot, mask[near]):
            stubs[region][near] |= spot
    return stubs


def _is_shadow(frame: np.ndarray, spot: np.ndarray, mask: np.ndarray) -> bool:
    """Whether a dark spot lies amid plain ground, and differs from it as a shadow does."""
    near = dilate(spot, BORDER)
    ground = frame[dilate(near, BORDER) & ~near & ~mask]
    if len(ground) < MIN_PIXELS:
        return False
    gains = (frame[spot].mean(0, keepdims=True) + BLACK) / (ground.mean(0) + BLACK)
    darkest, brightest = np.quantile(channel_mean(ground), (0.1, 0.9))
    is_plain = brightest - darkest < MAX_SPREAD * (ground.mean() - frame[spot].min(0).mean())
    return bool(is_plain and gains.mean() > MIN_GAIN and channel_max(gains) < MAX_TINT * channel_min(gains))
