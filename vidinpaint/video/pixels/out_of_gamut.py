"""`out_of_gamut`: inpainted pixels lie as far outside of RGB's range as the pixels around them.

The codes of a clip may stand for more than white, or for less than no red: cameras record so in bright skies and deep
water. Inpainting sees them clipped, as most screens show them. Written back like that, the mask would appear as soon as
the clip is graded, or shown with another matrix, as happens to clips without colour tags.
"""

import cv2
import numpy as np

from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate

LEAKED, RING = 4, 8  # pixels from a mask: up to which chroma may be of what it hides, and that tell the excess
MIN_EXCESS = 0.5 / 255  # of a channel in the mean of the ring; less is the ringing of a codec
CLIPPED = 4 / 255  # distance from the end of the range within which an inpainted colour may be a clipped one


def out_of_gamut(shown: np.ndarray, pixels: np.ndarray, mask: np.ndarray) -> np.ndarray | None:
    """The pixels with the excess of their surroundings where they are clipped; None if those have none.

    shown   float32 (h, w, 3): RGB of the clip, not clipped, with `RING` pixels around the mask where the frame has them
    pixels  float32 (h, w, 3): RGB of the result, in [0, 1] under the mask
    mask    bool (h, w), True = inpainted; the pixels beside it change, too, since they share its chroma
    """
    if shown.min() >= 0 and shown.max() <= 1:
        return None
    ring, clipped = dilate(mask, RING, "square") & ~dilate(mask, LEAKED, "square"), np.clip(shown, 0, 1)
    if max(cv2.mean(cv2.absdiff(shown, clipped), ring.view(np.uint8))) < MIN_EXCESS:
        return None
    result, excess = pixels.copy(), shown - clipped
    for end, beyond in ((0, np.minimum(excess, 0)), (1, np.maximum(excess, 0))):
        if cv2.norm(beyond, cv2.NORM_INF, ring.view(np.uint8)):
            share = np.maximum(push_pull(_is_clipped(clipped, end), ring), 1e-3)
            result += push_pull(beyond, ring) / share * _is_clipped(pixels, end)  # the mean of clipped pixels alone
    return result


def _is_clipped(pixels: np.ndarray, end: int) -> np.ndarray:
    """float32 (h, w, 3): 1 at this end of the range, falling to 0 at `CLIPPED` from it."""
    return np.asarray(np.maximum(1 - np.abs(pixels - end) / np.float32(CLIPPED), 0))
