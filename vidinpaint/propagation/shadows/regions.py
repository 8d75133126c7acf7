"""`shadow_regions`: from the network's probabilities to what is removed.

A shadow that stays in one frame blinks, and is a source for the others; what is removed by mistake in one frame blinks,
too. So it must be sure, for some frames in a row, that the object has a shadow. In the frames around these, and as
long as it goes on, all counts that may be a part of it.
"""

import cv2
import numpy as np

from vidinpaint.numerics.lower_parts import HALF, lower_parts
from vidinpaint.numerics.morphology import closed, dilate, parts_at
from vidinpaint.numerics.resampling import repeated
from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.shadows.along_object import along_object, centres_of
from vidinpaint.propagation.shadows.features import BLOCK

SURE, LASTING = 0.93, 0.45  # probabilities over some frames: of any shadow, and of a part that does not touch the masks
GOES_ON = 0.7  # the same of a shadow that was sure before or after: a short one is often hidden by the masks
LIKELY, POSSIBLE = 0.33, 0.08  # those in one frame; the second will do right beside the masks, and in breaks
AROUND = 20  # frames before and after
BORROWED = 0.3  # share of their probabilities that the frames beside one lend to it
CONTACT = 3  # pixels from the masks
DECAY = 0.6  # see `along_object`
PLAY = np.ones((5, 9), np.uint8)  # blocks within which a shadow moves against its object
PENUMBRA = 1  # pixels around a shadow that are still a little darker
BREAK = np.ones((3, 61), np.uint8)  # in a shadow, or between it and the edge of the picture
GAP = np.ones((7, 7), np.uint8)  # what fits into it between an object and its shadow shows no ground


def shadow_regions(probabilities: np.ndarray, masks: np.ndarray, ground_only: bool) -> np.ndarray:
    """bool (T, H, W): the shadows, with their penumbra; none in frames without a mask.

    probabilities  float32 (T, h, w), see `shadow_probabilities`
    masks          bool (T, H, W), True = the object
    ground_only    whether a shadow must reach down beside its lower half
    """
    planes = stacked(lambda one: np.array([one, cv2.dilate(one, PLAY), np.ones_like(one)]), probabilities)
    sums = along_object(planes, centres_of(masks) / BLOCK, DECAY)
    usual, nearby = sums[:, 0] / sums[:, 2], sums[:, 1] / sums[:, 2]
    has_shadow = _frames_with_shadow(nearby.max((1, 2)))

    def of_frame(t: int) -> np.ndarray:
        mask = masks[t]
        if not (mask.any() and has_shadow[t]):
            return np.zeros_like(mask)
        own, beside = probabilities[t] + BORROWED * usual[t], dilate(mask, CONTACT)
        blocks = np.array([own > POSSIBLE, own > LIKELY, nearby[t] > LASTING])
        possible, likely, lasting = repeated(blocks, BLOCK, *mask.shape) & ~mask
        shadow = parts_at(likely & lasting | possible & beside, likely)
        if ground_only:
            shadow = parts_at(shadow & lower_parts(mask, HALF), shadow)
        shadow = parts_at(shadow, possible & closed(mask | shadow, BREAK))
        return dilate(closed(mask | shadow, GAP) & ~mask & dilate(shadow, len(GAP)), PENUMBRA)

    return stacked(of_frame, range(len(masks)))


def _frames_with_shadow(highest: np.ndarray) -> np.ndarray:
    """bool (T,), of the highest probability of each frame (T,)."""
    row = highest[None]
    return np.asarray(parts_at(row > SURE, dilate(row > GOES_ON, AROUND, "square"))[0])
