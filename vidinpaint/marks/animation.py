"""`is_animated`: whether a mark changes its shape, as the turning icons of video generators do; no template fits it."""

import cv2
import numpy as np

from vidinpaint.marks.statistics import LUMA
from vidinpaint.numerics.morphology import dilate

NEAR = np.ones((15, 15), np.uint8)  # pixels
CALM = 2 / 255  # standard deviation that compression alone makes
MOST = 1.4  # times as much as the picture near it: an icon varied 1.5 to 3.3 times at three places, 44 of 45 marks 1.3
SHARE = 0.04  # of the mark's pixels that may vary more


def is_animated(frames: np.ndarray, support: np.ndarray) -> bool:
    """A mark that stays the same damps the picture behind it, so that its pixels vary less than some beside them.

    frames   float32 (T, h, w, 3), RGB in [0, 1], with the mark at its full opacity
    support  bool (h, w): the pixels that it changes
    """
    deviation = (frames @ LUMA).std(0)
    beside = cv2.dilate((deviation + CALM) * ~dilate(support, 1), NEAR)
    tested = support & (beside > 0)
    return bool(np.count_nonzero(tested & (deviation > MOST * beside)) > SHARE * np.count_nonzero(tested))
