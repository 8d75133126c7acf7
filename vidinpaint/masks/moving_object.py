"""`hold_moving_object`: whether what is under masks moves with them, and not with their surroundings.

That tells an object in rough masks, such as polygons, blocks or boxes, whose border does not run along its edge.
"""

from collections.abc import Sequence

import numpy as np

from vidinpaint.masks.carrying import Motion, ReadGrey, reduced, small
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import centre_of_mass, dilate, erode
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads

INSIDE, RING = 5, (12, 30)  # small pixels from the border of a mask
MIN_PIXELS, MIN_MOTION = 30, 0.5  # of both; pixels per frame by which they move apart
CLOSER = 0.5  # difference to the motion of the mask, relative to that of the surroundings
MAX_ERROR = 0.5  # of the flow, relative to the contrast inside: paint and noise have no motion
MIN_SHARE = 0.7  # of the frames: 0.75 or more for two cars and a cart, at most 0.5 under 176 imposed masks


def hold_moving_object(masks: Masks, frames: Sequence[int], grey: ReadGrey, motion: Motion) -> bool:
    """Whether they do from most of some frames to the next; grey and motion: see `vidinpaint.masks.carrying`."""
    pairs = [(masks.read(frame, frame + 2), [*map(small, grey(frame, frame + 2))]) for frame in frames]
    return sum(in_threads(lambda pair: _holds(*pair, motion), pairs)) > MIN_SHARE * len(pairs)


def _holds(masks: np.ndarray, pictures: list[np.ndarray], motion: Motion) -> bool:
    mask, next_mask = (reduced(one, pictures[0]) > 0.5 for one in masks)
    inside, ring = erode(mask, INSIDE), dilate(mask, RING[1]) & ~dilate(mask, RING[0])
    if min(map(np.count_nonzero, (inside, ring, next_mask))) < MIN_PIXELS:
        return False
    flow, shift = motion(*pictures), centre_of_mass(next_mask) - centre_of_mass(mask)
    first, second = (picture.astype(np.float32) for picture in pictures)
    if np.abs(warped(second, flow) - first)[inside].mean() >= MAX_ERROR * first[inside].std():
        return False
    own, around = np.median(flow[inside], 0), np.median(flow[ring], 0)
    distance = np.linalg.norm
    return bool(distance(own - around) > MIN_MOTION and distance(own - shift) < CLOSER * distance(around - shift))
