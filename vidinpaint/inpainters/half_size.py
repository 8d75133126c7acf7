"""`at_half_size`: inpainting of a quarter of the pixels, for what is seen too briefly to need fine detail."""

import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.resampling import block_any, block_means, enlarged


def at_half_size(inpaint: InpaintImage, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """As `inpaint`, see `InpaintImage`; at full size where no block of 2 x 2 pixels is known."""
    (height, width), (small_mask,) = mask.shape, block_any(mask[None], 2)
    if small_mask.all():
        return inpaint(image, mask)
    result = enlarged(inpaint(block_means(image, 2), small_mask), 2)
    return pixels_where(mask, np.clip(result[:height, :width], 0, 1), image)
