"""`curated`: a small network mends what patches have got wrong, with the sketch that led them as a second opinion.

Patches have texture, but put structure where there is none, and break lines. Lines join up, but have no texture. The
network was trained on masks imposed on photos (`benchmarks/train_curation.py`). After Zhang et al. 2022, Inpainting at
Modern Camera Resolution by Guided PatchMatch with Auto-Curation, section 3, which chooses whole pictures.
"""

import cv2
import numpy as np

from vidinpaint.inpainters.correction import MARGIN, correction
from vidinpaint.numerics.channels import channel_max, per_channel
from vidinpaint.numerics.morphology import bounding_box, distance_outside
from vidinpaint.weights.catalogue import Weights

CURATION = Weights("curation", "curation", "curation.onnx", "our small network: mends what patches show", bundled=True)
HALF_DEPTH = 24  # pixels at which half of its change is made: deeper, lines are fog, and it would mix that in
DETAIL_DEPTH = 16  # pixels from which on fine detail stays: it cannot know that there, and would blur it
SPECK = 25  # pixels; smaller marks on a plain surface would each take up the change as a blotch
NEARBY = np.ones((15, 15), np.uint8)
"""No pixel becomes brighter or darker than all of these: the network gave a wall a bright rim beside a black cup."""
PLAIN = 0.005  # contrast of a surface on which half of its change is made


def curated(inpainted: np.ndarray, mask: np.ndarray, lines: np.ndarray) -> np.ndarray:
    """A better copy of a picture, float32 (H, W, 3) RGB in [0, 1], whose mask, bool (H, W), `patchmatch` inpainted.

    lines  the same picture, inpainted by `network_sketch`
    Raises WeightsError if the network's file is damaged.
    """
    result, box = inpainted.copy(), bounding_box(mask)
    if box:
        region = box.expanded(MARGIN, MARGIN, *mask.shape[::-1]).slices
        patches, inside = np.ascontiguousarray(inpainted[region]), np.ascontiguousarray(mask[region])
        change = _limited(correction(CURATION, patches, lines[region], inside), patches, inside)
        darkest, brightest = cv2.erode(patches, NEARBY), cv2.dilate(patches, NEARBY)
        result[region][inside] = np.clip(patches + change, darkest, brightest)[inside]
    return result


def _limited(change: np.ndarray, patches: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """The network's change of the patches, both float32 (H, W, 3), without what viewers notice more than it does.

    That is the loss of fine texture or a grid in it, any streak or glow on a plain surface, and fog deep in the mask.
    """
    depth = distance_outside(mask)
    change = change - per_channel(np.minimum(depth / DETAIL_DEPTH, 1)) * _finer_than(change, 2.0)
    contrast = np.square(cv2.GaussianBlur(channel_max(np.abs(_finer_than(patches, 1.5))), (0, 0), 2.0))
    share = contrast / (contrast + PLAIN**2)
    share = np.minimum(share, cv2.blur(share, (SPECK, SPECK))) / (1 + (depth / HALF_DEPTH) ** 4)
    return np.asarray(change * per_channel(share))


def _finer_than(picture: np.ndarray, sigma: float) -> np.ndarray:
    return np.asarray(picture - cv2.GaussianBlur(picture, (0, 0), sigma))
