"""How much two pictures look as if taken from the same place: whether the camera rested between them."""

import cv2
import numpy as np

from vidinpaint.numerics.median import median

MIN_GRADIENT, MAX_NOISE = 8.0, 6.0  # grey levels: gradient at which motion is visible, difference that is noise


def compare_views(first: np.ndarray, second: np.ndarray, known: np.ndarray) -> tuple[float, float]:
    """Share of the pixels in which motion would be visible that are equal, and the camera's shift in pixels.

    first, second float32 (h, w) grey levels 0..255, known bool (h, w): pixels that count. A change of brightness does
    not count. The shift is exact for less than a pixel: a step of Lucas and Kanade 1981, on pixels that hardly differ.
    """
    dx = cv2.Sobel(first, cv2.CV_32F, 1, 0, scale=0.125)
    dy = cv2.Sobel(first, cv2.CV_32F, 0, 1, scale=0.125)
    textured = known & (dx**2 + dy**2 > MIN_GRADIENT**2)
    if np.count_nonzero(textured) < 0.002 * textured.size:
        textured = known
    if not textured.any():
        return 0.0, 0.0
    difference = second[textured] - first[textured]
    difference -= median(difference)
    equal = np.abs(difference) < MAX_NOISE
    near = np.abs(difference) < 2 * MAX_NOISE
    gradients = np.stack([dx[textured][near], dy[textured][near]]).astype(np.float64)
    shift = np.linalg.lstsq(gradients @ gradients.T, -gradients @ difference[near], rcond=None)[0]
    return float(equal.mean()), float(np.hypot(*shift))
