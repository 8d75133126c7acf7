"""`jump`: the shift of a picture that jumps, as a page does that is scrolled by a wheel.

Pyramids and blocks cannot follow that: in a small picture, one line of text looks like the next. The phases of all
frequencies together can (Kuglin and Hines 1975, The phase correlation image alignment method).
"""

import cv2
import numpy as np

SMALL = 4  # pixels up to which a shift is no jump; masks, and what stays of a screen, do not move at all
DETAIL = 9, 9  # pixels; what is coarser is left out, or the edges of the pictures would be the clearest


def jump(first: np.ndarray, second: np.ndarray, min_peak: float) -> np.ndarray:
    """int64 (2,): the clearest large shift (dx, dy) from one grey picture (h, w) to another, within half of its sides.

    min_peak  of their correlation, in its standard deviations; with less, the shift is zero. Unrelated pages of text
              have about 6, and up to 12
    """
    if min(first.shape) <= 4 * SMALL:
        return np.zeros(2, np.int64)
    correlation = np.fft.fftshift(np.fft.irfft2(_phases(second) * _phases(first).conj(), first.shape))
    y, x = (side // 2 for side in first.shape)
    correlation[y - SMALL : y + SMALL + 1, x - SMALL : x + SMALL + 1] = 0
    row, column = np.unravel_index(correlation.argmax(), correlation.shape)
    return np.asarray(np.array([column - x, row - y]) * (correlation[row, column] > min_peak * correlation.std()))


def _phases(picture: np.ndarray) -> np.ndarray:
    """Its spectrum, all of magnitude 1."""
    grey = picture.astype(np.float32)
    spectrum = np.fft.rfft2(grey - cv2.blur(grey, DETAIL))
    return np.asarray(spectrum / (np.abs(spectrum) + 1e-6))
