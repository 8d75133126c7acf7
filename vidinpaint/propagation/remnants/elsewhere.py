"""`is_seen_elsewhere`: what another frame shows apart from the masks belongs to the scene, even if it has moved."""

import cv2
import numpy as np

from vidinpaint.propagation.remnants.empty_ground import CLEARANCE, TOUCHING, EmptyGround, colours_of
from vidinpaint.propagation.remnants.spots import RING, Spot

REACH = 64  # pixels that it may have moved over the ground
ALIKE = 0.4  # squared difference from what is found, relative to that from the empty ground


def is_seen_elsewhere(spot: Spot, ground: EmptyGround) -> bool:
    """By template matching in the frames that the ground is made of."""
    size = ground.frames.shape[:0:-1]
    box = spot.box.expanded(-RING, -RING, *size) if min(spot.region.shape) > 2 * RING else spot.box
    template = colours_of(ground.frames[spot.t, *box.slices])
    limit = ALIKE * cv2.norm(template, ground.plate(spot.t, box), cv2.NORM_L2SQR)
    for view in ground.views(spot.t, box.expanded(REACH, REACH, *size)).values():
        is_alike = cv2.matchTemplate(colours_of(view), template, cv2.TM_SQDIFF) < limit
        clearance = cv2.erode((view >> CLEARANCE).astype(np.uint8), np.ones(template.shape[:2]), anchor=(0, 0))
        if (clearance[is_alike.nonzero()] > TOUCHING).any():
            return True
    return False
