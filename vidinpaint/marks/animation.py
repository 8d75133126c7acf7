"""`is_animated`: whether a mark changes its shape, as the turning icons of video generators do; no template fits it."""

import cv2
import numpy as np

from vidinpaint.marks.statistics import LUMA
from vidinpaint.numerics.morphology import dilate

NEAR = np.ones((15, 15), np.uint8)  # pixels
CALM = 2 / 255  # standard deviation that compression alone makes
MOST = 1.4  # times as much as the picture near it
SHARE = 0.04  # of the mark's pixels that may vary more: an icon had .05 to .07 at three places, most marks under .02
SHARE_IN_CLUTTER = 0.15  # the same where small things may move behind it, as a foot did with .09, and a trace is hidden


def is_animated(frames: np.ndarray, support: np.ndarray, cluttered: bool = False) -> bool:
    """A mark that stays the same damps the picture behind it, so that its pixels vary less than some beside them.

    frames     float32 (T, h, w, 3), RGB in [0, 1], with the mark at its full opacity
    support    bool (h, w): the pixels that it changes
    cluttered  whether it is hard to tell from the picture. Default: False
    """
    deviation = (frames @ LUMA).std(0)
    beside = cv2.dilate((deviation + CALM) * ~dilate(support, 1), NEAR)
    tested = support & (beside > 0)
    share = SHARE_IN_CLUTTER if cluttered else SHARE
    return bool(np.count_nonzero(tested & (deviation > MOST * beside)) > share * np.count_nonzero(tested))
