"""`grown`: masks dilated by a number of pixels, or by as much as their size asks for."""

import cv2
import numpy as np

from vidinpaint.core.errors import SettingError
from vidinpaint.numerics.morphology import bounding_box, dilate

MAX_GROW = 1000  # pixels
AUTO = -1  # in place of a number of pixels
SHARE, LEAST = 0.12, 1  # of AUTO: relative to the side of a square as large as the largest part, and pixels more
"""With this, the masks of tracking held 93 % of the objects of nine real clips, in twice their area."""


def check_pixels(grow: int) -> None:
    """Raise SettingError unless a user may give this number of pixels."""
    if not 0 <= grow <= MAX_GROW:
        raise SettingError(f"grow from 0 to {MAX_GROW} pixels", str(grow), "Give a number of pixels in this range.")


def grown(masks: np.ndarray, grow: int) -> np.ndarray:
    """Masks bool (H, W) or (T, H, W), dilated with a disc by `grow` pixels, or AUTO."""
    if grow != AUTO:
        return dilate(masks, grow, "disc")
    if masks.ndim == 3:
        return np.stack([grown(mask, AUTO) for mask in masks])
    return dilate(masks, _radius(masks), "disc")


def _radius(mask: np.ndarray) -> int:
    box = bounding_box(mask)
    if not box:
        return LEAST
    _, labels = cv2.connectedComponents(mask[box.slices].astype(np.uint8))  # with statistics, it takes much longer
    largest = np.bincount(labels[labels > 0]).max()
    return LEAST + round(SHARE * float(np.sqrt(largest)))
