"""`warmth_of`: a clip by how warm its colours are, which shows marks that are as bright as the picture.

Red, orange and yellow are far from blue and cyan there. Only green and magenta are alike, of which the one is nearly
always brighter than the picture, or darker.
"""

from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.detection.footage import Footage


def warmth_of(footage: Footage) -> Footage:
    """The same clip with its warmth for its luma."""

    def of_rgb(start: int, stop: int) -> np.ndarray:
        pictures = (cv2.split(cv2.cvtColor(picture, cv2.COLOR_RGB2YCrCb)) for picture in footage.rgb(start, stop))
        return np.stack([cv2.addWeighted(red, 1, blue, -1, 128) for _, red, blue in pictures])

    return replace(footage.for_step(0), grey=footage.warmth or of_rgb)
