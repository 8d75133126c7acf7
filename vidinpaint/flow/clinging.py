"""What clings to the masks of an object: a part that they have missed, or its shadow, which travels along beside them.

Flow that is completed from there leads to the object again. Small parts are left out of it; if `much_clings`, the
background's plane must take its place. That misses parallax and all that moves behind the object: where the border of
the masks is clean, it loses a decibel.
"""

import cv2
import numpy as np

from vidinpaint.flow.own_motion import own_speed
from vidinpaint.flow.reaching_out import MIN_MOTION, MIN_SHARE
from vidinpaint.numerics.channels import lengths, pixels_in
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import bounding_box, centre_of_mass, dilate
from vidinpaint.numerics.threads import in_threads

BORDER = 4  # pixels beside a mask
CLOSER = 0.8  # difference to the motion of the mask, relative to the background's: ground shows through a shadow
MUCH = 0.04  # of the border; shadows that spoilt the flow took .08 to .39, and most clean borders .02 at most
MUCH_FOR_A_WHILE, A_WHILE = 0.15, 6  # the same in so many frames in a row
SMALL = 0.1  # the same in one frame; more is rather something behind the object that goes the same way
BESIDE, UNDER = 6, 24  # pixels over which a part spreads its motion beside the masks, and under them


def much_clings(flow: np.ndarray, background: np.ndarray, masks: np.ndarray, still: np.ndarray) -> bool:
    """Whether so much of the border of the masks moves with them, overall or for a while, that it spoils the flow.

    flow, background  float32 (T - 1, H, W, 2), pixels: forward flow that is right up to the masks; that of the plane
    masks             bool (T, H, W), True = the object
    still             bool (T - 1,): pairs of frames between which nothing moves; they do not count
    """
    pairs = np.flatnonzero(~still & masks[:-1].any((1, 2))).tolist()
    shares = in_threads(lambda t: _clinging(flow[t], background[t], masks[t], masks[t + 1])[1], pairs)
    in_a_row = (sum(shares[first : first + A_WHILE]) / A_WHILE for first in range(len(shares)))
    return sum(shares) > MUCH * len(shares) or max(in_a_row, default=0) > MUCH_FOR_A_WHILE


def leave_out_clinging(flow: np.ndarray, background: np.ndarray, masks: np.ndarray, partner_masks: np.ndarray) -> None:
    """Interpolate the flow around small parts that cling, in place.

    flow, background      float32 (P, H, W, 2), pixels: from each picture to its partner
    masks, partner_masks  bool (P, H, W), True = the object
    """

    def leave_out(t: int) -> None:
        parts, share = _clinging(flow[t], background[t], masks[t], partner_masks[t])
        if share < SMALL and (box := bounding_box(parts)):
            spoilt = dilate(parts, BESIDE) | dilate(parts, UNDER) & dilate(masks[t] | partner_masks[t], 1)
            near = box.expanded(2 * UNDER, 2 * UNDER, *parts.shape[::-1]).slices
            own, plane = flow[t][near], background[t][near]
            cv2.copyTo(plane + push_pull(own - plane, ~spoilt[near]), spoilt[near].view(np.uint8), own)

    in_threads(leave_out, range(len(flow)))


def _clinging(flow: np.ndarray, plane: np.ndarray, mask: np.ndarray, partner: np.ndarray) -> tuple[np.ndarray, float]:
    """bool (H, W): such pixels of one picture; and their share of the border."""
    border, parts = dilate(mask, BORDER) & ~mask, np.zeros_like(mask)
    if not (border.any() and partner.any()):
        return parts, 0
    beside, ground = pixels_in(flow, border), pixels_in(plane, border)
    shift, moves = centre_of_mass(partner) - centre_of_mass(mask), own_speed(beside, ground, MIN_MOTION, MIN_SHARE) > 0
    parts[border] = clings = moves & (lengths(beside - shift) < CLOSER * lengths(ground - shift))
    return parts, float(clings.mean())
