"""`EdgeShift`: how much of the difference from a picture comes from its edges having moved by a part of a pixel.

A thin line that moves is brighter on one side and darker on the other, which cancels out in a mean, as noise does. But
unlike noise, that follows the gradient (Lucas and Kanade 1981, An Iterative Image Registration Technique).
"""

import cv2
import numpy as np

PLAIN = 1.0  # squared grey levels per pixel that are added to those of the gradient: noise has no edges


class EdgeShift:
    """grey float32 (H, W) in 0..255; known bool (H, W): where its gradient counts; block: side of what is averaged."""

    def __init__(self, grey: np.ndarray, known: np.ndarray, block: int) -> None:
        self._block = block, block
        x, y = (cv2.Sobel(grey, cv2.CV_32F, axis, 1 - axis, scale=0.125) * known for axis in (1, 0))
        xx, xy, yy = self._mean(x * x) + PLAIN, self._mean(x * y), self._mean(y * y) + PLAIN
        self._slopes, self._common = (x, y), xy / xx  # the share of the first slope that the second one repeats
        self._weights = 1 / np.sqrt(xx), 1 / np.sqrt(np.maximum(yy - self._common * xy, PLAIN))

    def __call__(self, difference: np.ndarray) -> np.ndarray:
        """float32 (H, W): the root mean square, in each block, of that part of a difference float32 (H, W)."""
        across, down = (self._mean(slope * difference) for slope in self._slopes)
        return cv2.magnitude(across * self._weights[0], (down - self._common * across) * self._weights[1])

    def _mean(self, values: np.ndarray) -> np.ndarray:
        return cv2.blur(values, self._block)
