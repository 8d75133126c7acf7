"""`spreading`: how fast the ground moves apart before a camera that drives, or together behind it.

The picture as a whole does not shift then, and yet the road crosses a small crop in one step. A larger crop reaches to
where it is slower, which `flow/perspective_compensation.py` needs.
"""

import cv2
import numpy as np

from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.threads import one_opencv_thread

FLOW = Dis("ultrafast", finest=0)
MIN_SIDE = 16  # pixels
MIN_CHANGE = 0.25  # grey levels in the mean, below which flow is not worth estimating


def spreading(before: np.ndarray, after: np.ndarray) -> float:
    """The speed of the slower one of both lower corners, relative to the height; 0 unless they go opposite ways.

    before, after  grey pictures uint8 (h, w)
    """
    height, width = before.shape
    before, after = before[height // 2 :], after[height // 2 :]
    if min(height, width) < MIN_SIDE or cv2.absdiff(before, after).mean() < MIN_CHANGE:
        return 0.0
    with one_opencv_thread():
        sideways = FLOW.between(before, after)[..., 0]
    left, right = np.median(sideways[:, : width // 3]), np.median(sideways[:, -(width // 3) :])
    return float(min(abs(left), abs(right)) / height) if left * right < 0 else 0.0
