"""How fast a camera moves, roughly: the shift between small pictures by phase correlation.

Kuglin and Hines 1975, The phase correlation image alignment method. The speed determines the margin of crops: the
background behind a mask has to come into view, and flow needs most of what moves through a crop.
"""

from collections.abc import Sequence
from functools import lru_cache

import cv2
import numpy as np

MIN_PEAK = 0.05  # of the correlation; below, the two pictures have no common shift
COARSE = 4  # pixels that become one where a swing is looked for
SLOW = 2  # coarse pixels up to which a shift is no swing
MAX_SWING_COST, NOISE = 0.6, 4.0  # of that of a slow shift; grey levels squared


def shift(before: np.ndarray, after: np.ndarray) -> float:
    """Length of the shift between two grey pictures uint8 (h, w), relative to their height; 0 where there is none."""
    first, second = before.astype(np.float32), after.astype(np.float32)
    if min(first.shape) < 8:
        return 0.0
    return max(_by_phases(first, second), _swing(first, second))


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


def _swing(first: np.ndarray, second: np.ndarray) -> float:
    """The same for a camera that swings round, else 0: phases then follow what is sharp, not the blurred ground."""
    height, width = (side // COARSE for side in first.shape)
    y, x = height // 5, width // 3
    if min(y, x) < SLOW:
        return 0.0
    first, second = (cv2.resize(each, (width, height), interpolation=cv2.INTER_AREA) for each in (first, second))
    middle = first[y:-y, x:-x]
    costs = cv2.matchTemplate(second, middle, cv2.TM_SQDIFF) / middle.size + NOISE
    least, _, (column, row), _ = cv2.minMaxLoc(costs)
    slow = costs[y - SLOW : y + SLOW + 1, x - SLOW : x + SLOW + 1].min()
    return float(np.hypot(column - x, row - y)) / height if least < MAX_SWING_COST * slow else 0.0
