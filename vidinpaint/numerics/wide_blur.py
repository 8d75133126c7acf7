"""`wide_blur`: a Gaussian blur whose time does not grow with its width."""

import cv2
import numpy as np

from vidinpaint.numerics.resampling import block_means

BLOCKS = 4  # of a sigma, at least: edges then differ from those of an exact blur by under 1 % of their height


def wide_blur(picture: np.ndarray, sigma: float) -> np.ndarray:
    """A picture float32 (H, W), blurred by sigma pixels; from a sigma of 8 on, in blocks."""
    side = int(sigma // BLOCKS)
    if side < 2:
        return np.asarray(cv2.GaussianBlur(picture, (0, 0), sigma))
    rest = np.sqrt((sigma / side) ** 2 - 1 / 4)  # the means of blocks and the enlargement blur, too
    blocks = cv2.GaussianBlur(block_means(picture, side), (0, 0), rest, borderType=cv2.BORDER_REFLECT)
    return np.asarray(cv2.resize(blocks, None, fx=side, fy=side)[: picture.shape[0], : picture.shape[1]])
