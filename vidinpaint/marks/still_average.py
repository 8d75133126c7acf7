"""`average_with_surroundings`: un-blended pixels of a still scene, averaged with the picture around them, continued.

No other frame shows more. Over a smooth background this is better, and it takes much less time than inpainting.
"""

import numpy as np

from vidinpaint.marks.fusion import fuse
from vidinpaint.marks.template import Template
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation

CLEAR = 0.1  # opacity below which un-blended pixels are as good as those beside the mark
QUIET = np.float32(0.6)  # of the usual noise: encoders keep what stands still better


def average_with_surroundings(pixels: np.ndarray, deviation: np.ndarray, template: Template) -> None:
    """Improve the un-blended pixels in place; for the arrays see `motion_average.average_along_motion`.

    Where the template knows the mean of the frames without the mark, only how each differs from that is interpolated.
    """
    unknown = np.isinf(deviation) | (deviation > 0) & (template.alpha > CLEAR)
    if template.means is None:
        smooth, noise = smooth_interpolation(pixels, unknown, ROUGH), QUIET * deviation
    else:
        _, clean, common = template.means
        smooth = clean + smooth_interpolation(pixels - clean, unknown, ROUGH)
        noise = np.sqrt(np.maximum(deviation**2 - common**2, 0))
    where = unknown & np.isfinite(deviation)
    pixels[:] = pixels_where(where, np.clip(fuse(smooth, pixels, noise, where)[0], 0, 1), pixels)
