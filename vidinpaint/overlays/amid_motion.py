"""`amid_motion`: which steady things the picture moves around, so that they are no part of it."""

import cv2
import numpy as np

from vidinpaint.detection.marks.statistics import gradient
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.morphology import dilate

FLOW, MOVED = Dis("ultrafast"), 3.0  # pixels from one picture to the next
MOVING, MOVING_AROUND = 0.7, 0.5  # share of the picture that moves, and of the surroundings of a thing, at least
TEXTURE = 3.0  # grey levels per pixel; where the picture is plainer, it tells nothing
NEAR, FAR = 8, 50  # pixels from a thing between which its surroundings lie


def amid_motion(things: list[np.ndarray], three: np.ndarray, masked: np.ndarray) -> list[np.ndarray]:
    """Those things bool (h, w) around which three pictures uint8 (3, h, w) move; none unless the camera does.

    masked  bool (h, w): where the object is, which tells nothing about the camera
    """
    if not things:
        return []
    moves = np.minimum(*(lengths(FLOW.between(three[1], other)) for other in three[::2])) > MOVED
    telling = (cv2.magnitude(*gradient(three[1])) > TEXTURE) & ~masked & ~dilate(np.any(things, axis=0), NEAR)

    def mostly_moves(place: np.ndarray, share: float) -> bool:
        return bool(np.count_nonzero(moves & place) > share * np.count_nonzero(place))

    if not mostly_moves(telling, MOVING):
        return []
    return [thing for thing in things if mostly_moves(telling & dilate(thing, FAR), MOVING_AROUND)]
