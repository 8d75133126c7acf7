"""`end_in_shadow`: whether the lower border of masks runs through the deep shadow under their object.

What is left of such a shadow moves with the masks: it would be drawn into them as smoke, or show their outline.
"""

import cv2
import numpy as np

from vidinpaint.masks.border import Frames
from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.lower_parts import HALF, lower_parts

BELOW, GROUND = 2, 0.1  # pixels under a mask that are judged; how far the ground is looked at, of the shorter side
LIT = 0.75  # quantile of the brightness of that ground
MAX_BRIGHTNESS, BLACK = 0.5, 0.02  # of a deep shadow, relative to it; added to both, so that noise is no shadow
MIN_SHARE = 0.15
"""Of the lower border: with margins of 8 to 16 pixels in 480 lines, 0.25 to 0.7 under two cars and a cart; less than
0.1 for most people and animals."""
SOME = 0.75  # quantile of the frames: in others, the margin may hide all of the shadow


def end_in_shadow(frames: Frames, masks: Frames) -> bool:
    """Whether they do in some frames; upright, float32 (H, W, 3) in [0, 1], and their masks bool (H, W), not empty."""
    return bool(np.quantile([_dark_share(*one) for one in zip(frames, masks)], SOME) > MIN_SHARE)


def _dark_share(frame: np.ndarray, mask: np.ndarray) -> float:
    """Of the columns in which the mask ends below its middle."""
    height, columns = len(mask), np.flatnonzero(mask.any(0))
    lowest = height - 1 - mask[::-1, columns].argmax(0)
    judged = lower_parts(mask, HALF)[lowest, columns] & (lowest + 2 * BELOW < height)
    if not judged.any():
        return 0.0
    below = lowest[judged, None] + BELOW + np.arange(max(1, round(GROUND * min(mask.shape))))
    brightness = cv2.blur(channel_mean(frame), (3, 3))[np.minimum(below, height - 1), columns[judged, None]] + BLACK
    return float(np.mean(brightness[:, 0] < MAX_BRIGHTNESS * np.quantile(brightness, LIT, axis=1)))
