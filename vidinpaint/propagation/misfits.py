"""`drop_misfits`: propagated pixels that show another thing than the known ones beside them are not used.

A thing that creeps behind a mask strains no trace, and still gets to where its source shows the background. Closing the
seam then spreads its colour over that background as a glow. So the size of this correction tells where a source is
wrong; such pixels are better left to another source, or synthesised.
"""

import cv2
import numpy as np

from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.fuse import has_any

PLAIN, PER_CONTRAST = 0.035, 1.2
"""Largest correction of a plain place, and its increase with contrast: texture hides a glow, and is hard to invent."""
TIMES_USUAL = 4.0  # the usual correction of a frame, which is always allowed: there, the light has changed
NEAR, AROUND = 5, 15  # sides of the squares in which correction and contrast are averaged, in samples of the flow
REACH = 8  # samples around a misfit that go with it, so that there is room to complete the thing


def drop_misfits(
    y: np.ndarray,
    x: np.ndarray,
    colour: np.ndarray,
    correction: np.ndarray,
    usual: float,
    weights: np.ndarray,
    step: int,
) -> bool:
    """Set their weights, float32 (N, 2), to zero among the N mask pixels of a frame; returns whether there are any.

    y, x        int (N,): rows and columns
    colour      float32 (N, 3) RGB in [0, 1], as the sources have it
    correction  float32 (N,): the largest change of a channel that has closed the seams; usual: see `light_change`
    step        pixels from one sample of the flow to the next: its errors grow with that
    """
    near, around = NEAR * step | 1, AROUND * step | 1
    limit = max(PLAIN, TIMES_USUAL * usual)
    if np.count_nonzero(correction > limit) < near**2:
        return False
    found = np.flatnonzero(has_any(weights))
    y, x = (each - each.min() for each in (y.take(found), x.take(found)))
    known, green, size = np.zeros((3, y.max() + 1, x.max() + 1), np.float32)
    places = y * known.shape[1] + x
    size.put(places, correction.take(found))
    size = cv2.blur(size, (near, near), borderType=cv2.BORDER_CONSTANT)
    if size.max() <= limit:
        return False
    known.put(places, 1)
    green.put(places, colour[:, 1].take(found))
    contrast = _mean(np.abs(green - _mean(green, known, near)), known, around)
    misfits = found[dilate(size > limit + PER_CONTRAST * contrast, REACH * step).take(places)]
    weights[misfits] = 0
    return bool(len(misfits))


def _mean(values: np.ndarray, weights: np.ndarray, side: int) -> np.ndarray:
    return np.asarray(cv2.blur(values * weights, (side, side)) / np.maximum(cv2.blur(weights, (side, side)), 1e-4))
