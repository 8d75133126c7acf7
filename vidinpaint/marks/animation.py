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
SHARE_UNEXPLAINED = 0.01  # of those that nothing seen around explains: the icon had .02 to .05, a hand behind a mark 0


def is_animated(frames: np.ndarray, alpha: np.ndarray, support: np.ndarray, cluttered: bool = False) -> bool:
    """A mark that stays the same damps the picture behind it, so that its pixels vary less than some beside them.

    An edge may move under the mark alone. It is damped, too: it varies less than the picture's darkest and brightest.

    frames     float32 (T, h, w, 3), RGB in [0, 1], with the mark at its full opacity
    alpha      float32 (h, w): that opacity
    support    bool (h, w): the pixels that it changes
    cluttered  whether it is hard to tell from the picture. Default: False
    """
    luma, around = frames @ LUMA, ~dilate(support, 1)
    if not around.any():
        return False
    deviation = luma.std(0)
    beside = cv2.dilate((deviation + CALM) * around, NEAR)
    tested = support & (beside > 0)
    restless = tested & (deviation > MOST * beside)
    if restless.sum() <= (SHARE_IN_CLUTTER if cluttered else SHARE) * tested.sum():
        return False
    contrast = np.ptp(np.quantile(luma[:, around], (0.01, 0.99)))
    unexplained = restless & (np.ptp(luma, axis=0) > (1 - alpha) * contrast)
    return bool(unexplained.sum() > SHARE_UNEXPLAINED * tested.sum())
