"""Guesses of the whole image in which lines and edges go on through the mask.

Patches alone join whichever surfaces match at the coarsest size, and break what runs across the mask. Structure first,
texture after it: Sun, Yuan, Jia, Shum 2005, Image Completion with Structure Propagation; here without a person who
draws the lines.
"""

import cv2
import numpy as np

from vidinpaint.core.progress import progress_range
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.inpainters.scales import Layer, downscaled, enlarged, no_deeper
from vidinpaint.numerics.morphology import distance_outside

THIN = 6.0  # pixels; depth of a mask across which patches see where lines go
LINES_DEPTH, GUIDE_DEPTH = 52.0, 13.0  # pixels, of the mask where lines are followed, and in the guide; at most
DIFFUSION = Coherence(tolerance=1e-3)  # exact enough to lead patches


def along_lines(image: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """The image inpainted by `coherence`; under a deep mask at a smaller size, since lines are soft there anyway.

    image float32 (H, W, 3) in [0, 1], zero under the mask; mask bool (H, W), True = inpaint.
    """
    whole = Layer(image, mask)
    small = no_deeper(whole, LINES_DEPTH)
    with progress_range(0, 0):
        return enlarged(inpaint_array(DIFFUSION, small.image, small.mask), whole)


def line_guide(image: np.ndarray, mask: np.ndarray, lines: np.ndarray | None = None) -> np.ndarray | None:
    """float32 (h, w, 3), at most half the size of the image; None for a thin mask, which needs no guide.

    lines  the image, inpainted without texture. Default: by `along_lines`
    """
    if distance_outside(mask).max() <= THIN:
        return None
    height, width = no_deeper(downscaled(Layer(image, mask)), GUIDE_DEPTH).shape
    lines = along_lines(image, mask) if lines is None else lines
    return np.asarray(cv2.resize(lines, (width, height), interpolation=cv2.INTER_AREA))
