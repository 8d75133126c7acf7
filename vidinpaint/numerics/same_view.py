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
    return View(first, known).compared_with(second, known)


class View:
    """The first picture of `compare_views` and its known pixels, prepared for comparisons with many others."""

    def __init__(self, grey: np.ndarray, known: np.ndarray) -> None:
        self._grey, self._known = grey, known
        self._slopes = np.stack([cv2.Sobel(grey, cv2.CV_32F, x, 1 - x, scale=0.125).ravel() for x in (1, 0)])
        self._textured = known & (np.square(self._slopes).sum(0).reshape(known.shape) > MIN_GRADIENT**2)

    def compared_with(self, grey: np.ndarray, known: np.ndarray) -> tuple[float, float]:
        """See `compare_views`."""
        places = np.flatnonzero(known & self._textured)
        if len(places) < 0.002 * known.size:
            places = np.flatnonzero(known & self._known)
        if not len(places):
            return 0.0, 0.0
        difference = grey.take(places) - self._grey.take(places)
        difference -= median(difference)
        size = np.abs(difference)
        near = np.flatnonzero(size < 2 * MAX_NOISE)
        slopes = self._slopes.take(places.take(near), 1).astype(np.float64)
        shift = np.linalg.lstsq(slopes @ slopes.T, -slopes @ difference.take(near), rcond=None)[0]
        return np.count_nonzero(size < MAX_NOISE) / len(size), float(np.hypot(*shift))
