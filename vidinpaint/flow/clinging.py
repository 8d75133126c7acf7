"""`anything_clings`: whether a part of an object, or its shadow, travels along beside its masks.

Flow that is completed from there leads to the object again, so that the background's plane must take its place. But a
plane misses parallax and all that moves behind the object: where the border of the masks is clean, it loses a decibel.
"""

import numpy as np

from vidinpaint.flow.own_motion import own_speed
from vidinpaint.flow.reaching_out import MIN_MOTION, MIN_SHARE
from vidinpaint.numerics.channels import lengths, pixels_in
from vidinpaint.numerics.morphology import centre_of_mass, dilate
from vidinpaint.numerics.threads import in_threads

BORDER = 4  # pixels beside a mask
CLOSER = 0.8  # difference to the motion of the mask, relative to the background's: ground shows through a shadow
MIN_CLINGING = 0.03  # of the border; shadows that spoilt the flow took .08 to .39, and most clean borders .02 at most


def anything_clings(flow: np.ndarray, background: np.ndarray, masks: np.ndarray, still: np.ndarray) -> bool:
    """Whether enough of the border of the masks moves with them, in the mean of all frames.

    flow, background  float32 (T - 1, H, W, 2), pixels: forward flow that is right up to the masks; that of the plane
    masks             bool (T, H, W), True = the object
    still             bool (T - 1,): pairs of frames between which nothing moves; they do not count
    """

    def share(t: int) -> float:
        border = dilate(masks[t], BORDER) & ~masks[t]
        beside, plane = pixels_in(flow[t], border), pixels_in(background[t], border)
        shift = centre_of_mass(masks[t + 1]) - centre_of_mass(masks[t])
        moves = own_speed(beside, plane, MIN_MOTION, MIN_SHARE) > 0
        return float(np.mean(moves & (lengths(beside - shift) < CLOSER * lengths(plane - shift))))

    has_border = np.asarray(masks.any((1, 2)) & ~masks.all((1, 2)))
    shares = in_threads(share, np.flatnonzero(has_border[:-1] & has_border[1:] & ~still).tolist())
    return sum(shares) > MIN_CLINGING * len(shares)
