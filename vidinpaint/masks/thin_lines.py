"""`are_thin_lines`: whether masks mark scratches, wires, a grid or lines of text, which are no objects.

An object that moves gets a wide rim and loses its shadow. Around a scratch that trembles, such a rim hid the very
pixels that the next frame shows; around letters it closed every gap. Lines get a `line_rim` instead.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.numerics.morphology import bounding_box, dilate, distance_outside

MAX_WIDTH = 0.05  # of the frame's shorter side, with the margin of the mask
MIN_LENGTH = 30  # widths; people with a racket or a kite, or side by side, had up to 21
MOST = 0.5  # of the masked pixels; the others may be dust


def are_thin_lines(masks: Sequence[np.ndarray]) -> bool:
    """Whether most of some masks bool (H, W), True = inpaint, lies in lines that are long and narrow."""
    return sum(map(_in_lines, masks)) > MOST * sum(map(np.count_nonzero, masks))


def _in_lines(mask: np.ndarray) -> int:
    """So many pixels of a mask; parts that are up to two widths apart are one line, as letters are."""
    box, widest = bounding_box(mask), MAX_WIDTH * min(mask.shape)
    if not box:
        return 0
    mask = np.ascontiguousarray(mask[box.expanded(1, 1, *mask.shape[::-1]).slices])
    across = 4 * (distance_outside(mask)[mask] - 0.5)  # the mean depth is a quarter of the width
    joined = dilate(mask, round(min(float(across.mean()), widest)))
    parts = cv2.connectedComponents(joined.astype(np.uint8))[1][mask] - 1
    areas = np.bincount(parts)
    widths = np.bincount(parts, across) / areas
    return int(areas[(widths <= widest) & (areas >= MIN_LENGTH * widths**2)].sum())
