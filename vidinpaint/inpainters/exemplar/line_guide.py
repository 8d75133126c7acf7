"""`along_lines`: a small guess of the whole image, in which lines and edges go on through the mask.

Patches alone join whichever surfaces match at the coarsest size, and break what runs across the mask. Structure first,
texture after it: Sun, Yuan, Jia, Shum 2005, Image Completion with Structure Propagation; here without a person who
draws the lines.
"""

import cv2
import numpy as np

from vidinpaint.core.progress import progress_range
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.inpainters.scales import Layer, downscaled
from vidinpaint.numerics.morphology import distance_outside

THIN = 6.0  # pixels; depth of a mask across which patches see where lines go
LINES_DEPTH, GUIDE_DEPTH = 52.0, 13.0  # pixels, of the mask where lines are followed, and in the guide; at most


def along_lines(image: np.ndarray, mask: np.ndarray) -> np.ndarray | None:
    """float32 (h, w, 3), at most half the size of the image; None for a thin mask, which needs no guide.

    image float32 (H, W, 3) in [0, 1], mask bool (H, W), True = inpaint.
    """
    if distance_outside(mask).max() <= THIN:
        return None
    layer = _no_deeper(Layer(image, mask), LINES_DEPTH)
    with progress_range(0, 0):
        whole = inpaint_array(Coherence(), layer.image, layer.mask)
    height, width = _no_deeper(downscaled(layer), GUIDE_DEPTH).shape
    return np.asarray(cv2.resize(whole, (width, height), interpolation=cv2.INTER_AREA))


def _no_deeper(layer: Layer, depth: float) -> Layer:
    """The layer, halved until its mask is no deeper than so many pixels, as long as anything is known."""
    while distance_outside(layer.mask).max() > depth and not (coarser := downscaled(layer)).mask.all():
        layer = coarser
    return layer
