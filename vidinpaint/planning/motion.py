"""How fast a camera moves, roughly: the shift between small pictures by phase correlation.

Kuglin and Hines 1975, The phase correlation image alignment method. The speed determines the margin of crops: the
background behind a mask has to come into view, and flow needs most of what moves through a crop.
"""

from collections.abc import Sequence
from functools import lru_cache

import cv2
import numpy as np

from vidinpaint.numerics.swing import swing

MIN_PEAK = 0.05  # of the correlation; below, the two pictures have no common shift


def shift(before: np.ndarray, after: np.ndarray) -> float:
    """Length of the shift between two grey pictures uint8 (h, w), relative to their height; 0 where there is none."""
    first, second = before.astype(np.float32), after.astype(np.float32)
    if min(first.shape) < 8:
        return 0.0
    return max(_by_phases(first, second), float(np.hypot(*swing(first, second))) / len(first))


def _by_phases(first: np.ndarray, second: np.ndarray) -> float:
    window, (zero_x, zero_y) = _window(first.shape)
    (dx, dy), peak = cv2.phaseCorrelate(first, second, window)
    if not peak >= MIN_PEAK:
        return 0.0
    length = float(np.hypot(dx - zero_x, dy - zero_y))
    return length / int(first.shape[0])


@lru_cache(4)
def _window(shape: tuple[int, ...]) -> tuple[np.ndarray, Sequence[float]]:
    """The weights of the pixels, and the shift of a picture against itself: for some sizes, not 0 in OpenCV."""
    noise = np.random.default_rng(0).random(shape, np.float32)
    return cv2.createHanningWindow(shape[::-1], cv2.CV_32F), cv2.phaseCorrelate(noise, noise)[0]
