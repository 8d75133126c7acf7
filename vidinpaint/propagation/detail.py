"""`with_detail`: a picture that was inpainted in blocks of pixels, at full size again.

The blocks are enlarged, and get what is finer than a block from the luma that has travelled with them
(`full_size_luma.py`). Stages that have changed the blocks since, by a membrane or by grain, keep their effect. Where
one has put something else in their place, the luma shows another picture, and is left out.
Source: Yi et al. 2020, Contextual Residual Aggregation for Ultra High-Resolution Image Inpainting, section 3.2; here
the residuals are those of other frames.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import per_channel
from vidinpaint.numerics.resampling import block_means, enlarged
from vidinpaint.propagation.full_size_luma import WHITE

SIGMA, AROUND = 1.5, 7  # blocks: what is finer than the first is compared, in squares of the second
NOISE = 1 / 255
REACH = 12  # blocks around a pixel that it depends on


def with_detail(blocks: np.ndarray, grey: np.ndarray, luma: np.ndarray) -> np.ndarray:
    """float32 (H, W, 3) in [0, 1], of blocks float32 (h, w, 3), their luma float32 (h, w), and that at full size."""
    block = len(luma) // len(blocks)
    whole = np.where(luma < 0, enlarged(grey, block), luma * np.float32(1 / WHITE))
    means = block_means(whole, block)
    unlike = _contrast(grey - means) / (_contrast(grey) + np.float32(NOISE**2))
    trust = cv2.resize(np.clip(2 - 2 * unlike, 0, 1), whole.shape[::-1])
    picture = enlarged(blocks, block) + per_channel(trust * (whole - enlarged(means, block)))
    return np.asarray(np.clip(picture, 0, 1, out=picture))


def _contrast(grey: np.ndarray) -> np.ndarray:
    """float32 (h, w): the mean square of the fine structure around each pixel."""
    return cv2.blur(np.square(grey - cv2.GaussianBlur(grey, (0, 0), SIGMA)), (AROUND, AROUND))
