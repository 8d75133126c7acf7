"""`plain_places`: where a picture has too little texture for its flow to tell how the background moves.

Compression leaves nothing of a road's own grain, and what it puts there instead stands still, or moves with the car
beside it. Flow follows that, and both of its directions agree.
"""

import cv2
import numpy as np

from vidinpaint.numerics.threads import stacked

BLUR = 1.0  # pixels: sigma that takes the noise away
AROUND = np.ones((5, 5), np.uint8)
MAX_RANGE = 8 / 255  # of the brightness in that neighbourhood
MOST = 0.5  # of a frame; beyond it, what has texture is more likely a thing before a wall, or before the sky


def plain_places(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """bool (T, H, W) of frames float32 (T, H, W, 3) RGB in [0, 1]; masks bool (T, H, W): pixels that are not read."""
    return stacked(lambda one: _plain(*one), zip(frames, masks))


def _plain(frame: np.ndarray, mask: np.ndarray) -> np.ndarray:
    grey = cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY)
    grey[mask] = 0
    plain = cv2.morphologyEx(cv2.GaussianBlur(grey, (5, 5), BLUR), cv2.MORPH_GRADIENT, AROUND) < MAX_RANGE
    plain &= ~mask
    return np.asarray(plain & (np.count_nonzero(plain) <= MOST * np.count_nonzero(~mask)))
