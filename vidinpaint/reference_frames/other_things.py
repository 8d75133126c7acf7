"""`other_things`: where a distant frame shows something that is not there now, or lacks something that is.

Somebody has walked on, a cup has been moved: a piece of them would be pasted under the mask, with a hard edge. Around
the mask, the two frames can be compared; a colour counts as the same if the other frame has it nearby, so that a
shifted fence still does (after Birchfield and Tomasi 1998, A pixel dissimilarity measure that is insensitive to image
sampling). What differs there goes on under the mask, up to the next edges of the source (Meyer 1992, Color image
segmentation).
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import repeated

SIDE = 280  # pixels of the shorter side at which frames are compared, about; the lengths below are in these
NEARBY = np.ones((7, 7), np.uint8)
UNLIKE = 30  # levels of 255, in any channel
THING, MIN_FILLED = (5, 5), 0.4  # a square, and the share of it that a thing fills: less is a speck
MIN_SHARE = 0.1  # of the compared pixels nearest to a masked one that differ, if the thing is to reach that far
MARGIN = 5  # around a thing, for its soft edge
SAME, OTHER = 1, 2  # labels of the regions


def comparison_step(height: int, width: int) -> int:
    """Pixels from one that is compared to the next, in frames of this size."""
    return max(1, round(min(height, width) / SIDE))


def other_things(target: np.ndarray, ring: np.ndarray, source: np.ndarray, valid: np.ndarray, step: int) -> np.ndarray:
    """bool (h, w): the pixels of an aligned source that do not belong into the target.

    target, source  float32 (h, w, 3) RGB in [0, 1], in one exposure
    ring, valid     bool (h, w): the target's known pixels around the mask, and those of the source
    step            see `comparison_step`
    """
    own, other = (cv2.convertScaleAbs(each[::step, ::step], alpha=255) for each in (target, source))
    shown = np.ascontiguousarray(valid[::step, ::step])
    other, known = cv2.copyTo(other, shown.view(np.uint8)), shown & ring[::step, ::step]
    differs = known & (channel_max(np.maximum(_beyond(own, other, known), _beyond(other, own, known))) > UNLIKE)
    differs &= cv2.blur(differs.astype(np.float32), THING) > MIN_FILLED
    if not differs.any():
        return np.zeros_like(ring)
    agrees = known & (channel_max(cv2.absdiff(own, other)) <= UNLIKE)
    regions = cv2.watershed(other, (SAME * agrees + OTHER * differs).astype(np.int32))
    is_near = push_pull(differs[..., None].astype(np.float32), known)[..., 0] > MIN_SHARE
    return repeated(dilate((regions == OTHER) & is_near, MARGIN), step, *ring.shape)


def _beyond(one: np.ndarray, other: np.ndarray, known: np.ndarray) -> np.ndarray:
    """uint8 (h, w, 3), as both pictures: how far one lies outside the range of the other's known pixels `NEARBY`."""
    above, below = (
        cv2.subtract(own, cv2.dilate(cv2.copyTo(each, known.view(np.uint8)), NEARBY))
        for own, each in ((one, other), (~one, ~other))
    )
    return np.asarray(np.maximum(above, below))
