"""Thin parts of masks, such as letters and wires, and masks that come and go, as those of subtitles do.

Flow can be continued across them, and other frames show nearly all that they hide: they need less work than objects.
"""

from math import ceil

import numpy as np

from vidinpaint.numerics.morphology import changed, distance_outside, erode, parts_at
from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.motion_choice import follows_object

MAX_DEPTH = 0.04  # of the frame's height: more than half of a line of text whose letters touch
STROKE_DEPTH = 0.013  # the same in the mean of a mask: most subtitles have .004 to .012, as a box of 32 rows in 720


def thin_parts(masks: np.ndarray, height: int) -> np.ndarray:
    """bool (T, H, W): the connected parts of each mask in which no pixel is deep.

    masks bool (T, H, W), True = inpaint; height of the whole frame in pixels
    """

    def thin(mask: np.ndarray) -> np.ndarray:
        left = mask & ~parts_at(erode(mask, ceil(MAX_DEPTH * height), "disc"), mask)  # quickly, what is clearly deep
        return np.asarray(left & ~parts_at(distance_outside(left) > MAX_DEPTH * height, left))

    new = changed(masks)
    return stacked(thin, masks[new])[np.cumsum(new) - 1]


def are_strokes(masks: np.ndarray, height: int) -> bool:
    """Whether masks hold only letters and lines, and not even a low box; for the parameters see `thin_parts`."""
    depths = (distance_outside(mask)[mask] for mask in masks[changed(masks)] if mask.any())
    return all(depth.mean() < STROKE_DEPTH * height and depth.max() <= MAX_DEPTH * height for depth in depths)


def come_and_go(masks: np.ndarray) -> bool:
    """Whether masks, bool (T, H, W), are those of subtitles: they stay in place, and some frames have none."""
    return not masks.any((1, 2)).all() and not follows_object(masks)
