"""`network_sketch`: a bundled network draws what a mask hides, starting from a smooth fill.

It goes on with outlines, stripes and shapes, and has too little texture where a mask is deep. So its drawing is the
result in thin masks, and leads patches in the others: Zhang et al. 2022, Inpainting at Modern Camera Resolution by
Guided PatchMatch with Auto-Curation, section 3.
"""

import numpy as np

from vidinpaint.inpainters.correction import correction
from vidinpaint.inpainters.scales import Layer, enlarged, no_deeper
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation
from vidinpaint.weights.catalogue import Weights

SKETCH = Weights("sketch", "sketch", "sketch.onnx", "our network: draws thin masks, and leads patches", bundled=True)
DEPTH = 32.0  # pixels; deeper masks are drawn at a smaller size. Photos lose with 18, drawings with 48
MARGIN, STRIDE = 32, 16  # pixels around the mask that the network sees, and of which its sides are multiples


def network_sketch(image: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """The image, inpainted. Raises WeightsError if the network's file is damaged.

    image float32 (H, W, 3) RGB in [0, 1], zero under the mask; mask bool (H, W), True = inpaint.
    """
    whole = Layer(image, mask)
    small = no_deeper(whole, DEPTH)
    smooth = smooth_interpolation(small.image[None], small.mask[None], ROUGH)[0]
    drawn = smooth + correction(SKETCH, smooth, smooth, small.mask, MARGIN, STRIDE)
    darkest, brightest = smooth.min(0).min(0), smooth.max(0).max(0)  # it would tint a plain picture
    return enlarged(np.clip(drawn, darkest, brightest), whole)
