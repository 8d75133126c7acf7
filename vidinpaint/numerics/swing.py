"""`swing`: the shift of a camera that swings round; phases and flow follow what is sharp, not the blurred ground."""

import cv2
import numpy as np

COARSE = 4  # pixels that become one
SLOW = 2  # coarse pixels up to which a shift is no swing
MAX_COST, NOISE = 0.6, 4.0  # of that of a slow shift; grey levels squared


def swing(first: np.ndarray, second: np.ndarray) -> np.ndarray:
    """float32 (2,): the shift (dx, dy) from one grey picture (h, w), 0 to 255, to another; zero unless it is large."""
    height, width = (side // COARSE for side in first.shape)
    y, x = height // 5, width // 3
    if min(y, x) < SLOW:
        return np.zeros(2, np.float32)
    first, second = (cv2.resize(each, (width, height), interpolation=cv2.INTER_AREA) for each in (first, second))
    middle = first[y:-y, x:-x]
    costs = cv2.matchTemplate(second, middle, cv2.TM_SQDIFF) / middle.size + NOISE
    least, _, (column, row), _ = cv2.minMaxLoc(costs)
    slow = costs[y - SLOW : y + SLOW + 1, x - SLOW : x + SLOW + 1].min()
    slow = min(slow, np.var(second[y:-y, x:-x] - middle) + NOISE)  # on a gradient, other light looks like a shift
    return np.array((column - x, row - y), np.float32) * (COARSE if least < MAX_COST * slow else 0)
