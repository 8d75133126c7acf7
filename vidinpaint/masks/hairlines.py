"""`are_hairlines`: whether masks mark scratches or wires, which are no objects.

An object that moves gets a wide rim and loses its shadow. Around a scratch that trembles, such a rim hid the very
pixels that the next frame shows, and the picture was changed far from the mask.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.numerics.morphology import distance_outside

MAX_WIDTH = 0.035  # of the frame's shorter side, with the margin of the mask
MIN_LENGTH = 20  # widths; people have up to 8
MOST = 0.5  # of the masked pixels; the others may be dust


def are_hairlines(masks: Sequence[np.ndarray]) -> bool:
    """Whether most of some masks bool (H, W), True = inpaint, lies in connected parts that are long and narrow."""
    return sum(map(_in_hairlines, masks)) > MOST * sum(map(np.count_nonzero, masks))


def _in_hairlines(mask: np.ndarray) -> int:
    parts = cv2.connectedComponents(mask.astype(np.uint8))[1][mask] - 1
    areas = np.bincount(parts)
    widths = 4 * np.bincount(parts, distance_outside(mask)[mask] - 0.5) / areas  # the mean depth is a quarter of it
    return int(areas[(widths <= MAX_WIDTH * min(mask.shape)) & (areas >= MIN_LENGTH * widths**2)].sum())
