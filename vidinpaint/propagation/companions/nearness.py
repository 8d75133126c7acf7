"""`companion_nearness`: where and when something that moves by itself is close enough to spoil what is inpainted."""

import cv2
import numpy as np

from vidinpaint.numerics.morphology import dilate, distance_outside, parts_at
from vidinpaint.numerics.threads import stacked

# All lengths are in blocks of the network.
CLEAR = 4  # from a mask, within which flow may be that of the object
MIN_AREA = 150  # of a companion; less is a missed part of the object, or an error of the flow
REACH, FADE = 48, 16  # from a companion to where the nearness is 0, and over which it falls
AROUND = 4  # frames before and after one that are averaged, so that nothing sets in at once
RARE, USUAL = 0.25, 0.5  # shares of these with a companion, at which the nearness is 0 and 1
GRAIN = np.ones((3, 3), np.uint8)


def companion_nearness(moving: np.ndarray, masks: np.ndarray, spacing: float) -> np.ndarray:
    """float32 (T, h, w), 0 to 1, of samples bool (T, h, w) that are `spacing` blocks apart; masks: True = inpainted."""
    near = stacked(lambda one: _near(*one, spacing), zip(moving, masks))
    share = cv2.blur(near.reshape(len(near), -1), (1, 2 * AROUND + 1)).reshape(near.shape)
    return np.clip((share - RARE) / (USUAL - RARE), 0, 1)


def _near(moving: np.ndarray, mask: np.ndarray, spacing: float) -> np.ndarray:
    beside = dilate(mask, round(CLEAR / spacing))
    things = cv2.morphologyEx((moving & ~beside).view(np.uint8), cv2.MORPH_OPEN, GRAIN).view(bool)
    things &= parts_at(things & dilate(beside, 1), things)
    if np.count_nonzero(things) * spacing**2 < MIN_AREA:
        return np.zeros(mask.shape, np.float32)
    return np.clip((REACH - spacing * distance_outside(~things)) / FADE, 0, 1)
