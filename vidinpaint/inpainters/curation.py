"""`curated`: of patches, continued lines and a smooth surface, each region gets what is likely to be right there.

Patches have texture, but put structure where there is none, and break lines. Lines join up, but have no texture. A
small network looks at all three and at the picture around them, and weighs them for every block of 8 pixels; it paints
nothing itself. It was trained on masks imposed on photos (`benchmarks/train_curation.py`). Source: Zhang et al. 2022,
Inpainting at Modern Camera Resolution by Guided PatchMatch with Auto-Curation, section 3, which chooses whole pictures.
"""

from functools import lru_cache
from threading import get_ident

import cv2
import numpy as np

from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.numerics.channels import channel_max, per_channel
from vidinpaint.numerics.laplace import smooth_interpolation
from vidinpaint.numerics.morphology import bounding_box, distance_outside
from vidinpaint.numerics.threads import one_opencv_thread
from vidinpaint.weights.catalogue import Weights
from vidinpaint.weights.tiled_network import TiledNetwork

CURATION = Weights(
    "curation", "curation", "curation.onnx", "our small network: weighs patches against lines", bundled=True
)
CHANNELS = 10
MARGIN = 24  # pixels around the mask that the network sees
MAX_DEPTH = 56  # pixels; it has seen no deeper masks
HALF_DEPTH = 30  # pixels at which half of its change is made: deeper, lines are fog, and it would mix that in
KEPT_DETAIL = 0.6  # of the finest detail that it would take away: its measures reward blur
SPECK = 25  # pixels; smaller marks on a plain surface would each take up the change as a blotch
PLAIN = 0.005  # contrast of a surface on which half of its change is made


def curated(inpainted: np.ndarray, mask: np.ndarray, lines: np.ndarray | None = None) -> np.ndarray:
    """A better copy of a picture, float32 (H, W, 3) RGB in [0, 1], whose mask, bool (H, W), `patchmatch` inpainted.

    lines  the same picture, inpainted by `coherence`. Default: made here
    Raises WeightsError if the network's file is damaged.
    """
    result, box = inpainted.copy(), bounding_box(mask)
    if box:
        region = box.expanded(MARGIN, MARGIN, *mask.shape[::-1]).slices
        inside = np.ascontiguousarray(mask[region])
        patches = np.ascontiguousarray(inpainted[region])
        given = candidates(patches, inside, None if lines is None else lines[region])
        with one_opencv_thread():
            weighed = _network(get_ident())(given)
        result[region][inside] = np.clip((patches + _limited(weighed - patches, patches, inside))[inside], 0, 1)
    return result


@lru_cache(4)
def _network(thread: int) -> TiledNetwork:
    """One for each thread: loading it takes nearly as long as a call."""
    return TiledNetwork(CURATION, "our network for curation", CHANNELS, 3)


def _limited(change: np.ndarray, patches: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """The network's change of the patches, both float32 (H, W, 3), without what viewers notice more than it does.

    That is the loss of fine texture, any streak or glow on a plain surface, such as the sky, and fog deep in the mask.
    """
    change = change - KEPT_DETAIL * _finer_than(change, 1.0)
    contrast = np.square(cv2.GaussianBlur(channel_max(np.abs(_finer_than(patches, 1.5))), (0, 0), 2.0))
    share = contrast / (contrast + PLAIN**2)
    share = np.minimum(share, cv2.blur(share, (SPECK, SPECK))) / (1 + (distance_outside(mask) / HALF_DEPTH) ** 4)
    return np.asarray(change * per_channel(share))


def _finer_than(picture: np.ndarray, sigma: float) -> np.ndarray:
    return np.asarray(picture - cv2.GaussianBlur(picture, (0, 0), sigma))


def candidates(inpainted: np.ndarray, mask: np.ndarray, lines: np.ndarray | None = None) -> np.ndarray:
    """float32 (H, W, CHANNELS): the picture, the same with lines and smooth, and the logarithm of 1 + mask's depth."""
    lines = inpaint_array(Coherence(), inpainted, mask) if lines is None else lines
    smooth = smooth_interpolation(inpainted[None], mask[None])[0]
    depth = np.minimum(distance_outside(mask), MAX_DEPTH)
    return np.dstack([inpainted, lines, smooth, np.log1p(depth)]).astype(np.float32)
