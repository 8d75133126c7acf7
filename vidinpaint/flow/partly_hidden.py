"""`keep_partly_hidden`: what moves by itself, and is hidden in part by a removed object, keeps its motion.

Along the background's motion, people who sway or walk slowly behind the object lose what the mask covers of them.
They are told from the object's own shadow and soft edge in two ways: much of them is in view, and they do not move as
the mask does. From errors of the flow they are told by the opposite flow, which leads back from where they went.
"""

import cv2
import numpy as np

from vidinpaint.core.flow_pair import camera_motion
from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.flow.own_motion import own_speed
from vidinpaint.flow.reaching_out import GRAIN, MIN_SHARE
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.morphology import centre_of_mass, dilate
from vidinpaint.numerics.threads import in_threads

MIN_MOTION = 0.25  # pixels per frame, relative to the background
RING = 6, 24  # pixels from a mask between which a thing is judged
MIN_PIXELS, MIN_IN_VIEW = 30, 0.5  # of a thing in that ring; the same per hidden pixel
MOST_LIKE_MASK, MOST_PASSING = 0.3, 0.5  # shares of these pixels that move as the mask does, and that pass by
FAST_CAMERA = 10.0  # pixels per frame from which on the picture is blurred, and errors of the flow look like things
MAX_ERROR, MIN_CONFIRMED = 0.5, 0.5  # share of their speed by which the way back may miss; share of them that hold it
EDGE = 2  # pixels around a thing


def keep_partly_hidden(
    background: np.ndarray,
    flow: np.ndarray,
    opposite: np.ndarray,
    masks: np.ndarray,
    partner_masks: np.ndarray,
    passing: np.ndarray,
) -> None:
    """Write the estimated motion of such things into the background's, in place.

    background, flow      float32 (P, H, W, 2), pixels: from each picture to its partner; `flow` also under the masks
    opposite              float32 (P, H, W, 2), pixels: as `flow`, from each partner to its picture
    masks, partner_masks  bool (P, H, W), True = the object that is removed
    passing               bool (P, H, W): what travels past; it is completed as a layer instead
    """

    def keep(t: int) -> None:
        if masks[t].any() and partner_masks[t].any():
            shift = centre_of_mass(partner_masks[t]) - centre_of_mass(masks[t])
            things = _things(background[t], flow[t], opposite[t], masks[t], shift, passing[t])
            cv2.copyTo(flow[t], things.view(np.uint8), background[t])

    in_threads(keep, np.flatnonzero(lengths(camera_motion(background)) < FAST_CAMERA).tolist())


def _things(
    background: np.ndarray,
    flow: np.ndarray,
    opposite: np.ndarray,
    mask: np.ndarray,
    shift: np.ndarray,
    passing: np.ndarray,
) -> np.ndarray:
    """bool (H, W): those of one picture; shift float32 (2,): the motion of the mask."""
    speed = own_speed(flow, background, MIN_MOTION, MIN_SHARE)
    moving = cv2.morphologyEx((speed > 0).view(np.uint8), cv2.MORPH_OPEN, GRAIN)
    ring = np.flatnonzero(dilate(mask, RING[1]) & ~dilate(mask, RING[0]) & moving.view(bool))
    if len(ring) <= MIN_PIXELS:
        return np.zeros_like(mask)
    count, label = cv2.connectedComponents(moving)
    speed, motion = speed.take(ring), flow.reshape(-1, 2).take(ring, 0)
    hidden = np.bincount(label[mask], minlength=count)
    in_view, like_mask, passes = (
        np.bincount(label.take(ring), counted, count)
        for counted in (None, lengths(motion - shift) < speed, passing.take(ring))
    )
    is_thing = in_view > np.maximum(MIN_PIXELS, MIN_IN_VIEW * hidden)
    is_thing &= (like_mask < MOST_LIKE_MASK * in_view) & (passes <= MOST_PASSING * in_view)
    if is_thing.any():
        missed = np.sqrt(forward_backward_error(flow[None], opposite[None], slack=1.0).take(ring))  # pixels, about
        is_thing &= np.bincount(label.take(ring), missed < MAX_ERROR * speed, count) > MIN_CONFIRMED * in_view
    return dilate(is_thing.take(label), EDGE) if is_thing.any() else np.zeros_like(mask)
