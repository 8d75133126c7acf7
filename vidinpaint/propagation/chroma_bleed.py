"""`without_bleed`: beside subtitles, a difference in colour alone is no seam.

Codecs blur chroma over several pixels, so the picture around burnt-in text has some of its colour, or of its grey.
Closing seams would spread that over all of the mask: a brown patch in blue water. Light that really changes does so in
brightness, too. Under logos and objects, the same gained as often as it lost.
"""

import numpy as np

from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.exposure_change import MAX_LEVEL

LUMA = np.array([0.299, 0.587, 0.114], np.float32)  # ITU-R BT.601
SAMPLED = 7  # step between the pixels that tell how much brightness changes
STEADY, CHANGING = 3 / 255, 6 / 255  # that change in the median: under steady light up to 3.4, under stage lamps from 4
LEAST_SHARE = 0.2  # of the change of colour that is kept
BESIDE, CLIPPED = 4, 1 / 3  # pixels around the masks, and the share of them from which a clipped colour counts
EVERY = 7  # step between the frames that are looked at for that


def without_bleed(change: np.ndarray, found: np.ndarray) -> np.ndarray:
    """The change float32 (N, 3) RGB that closes the seams of a frame, with little chroma unless the light changes.

    found  the indices, one or more, of the pixels that have a colour
    """
    luma = np.einsum("kc,c->k", change, LUMA)[:, None]
    share = np.interp(median(np.abs(luma[found[::SAMPLED], 0])), (STEADY, CHANGING), (LEAST_SHARE, 1))
    return np.asarray(luma + np.float32(share) * (change - luma))


def is_tinted(frames: np.ndarray, masks: np.ndarray, levels: Levels) -> bool:
    """Whether levelled frames differ in colour alone beside the masks, so that such a seam is a true one.

    The red of a pink sky that is clipped stays as it is while the exposure changes; levelling then changes it.

    frames float32 (T, H, W, 3), masks bool (T, H, W)
    """

    def clipped(t: int) -> float:
        beside = frames[t][dilate(masks[t], BESIDE) & ~masks[t]]
        return np.count_nonzero((beside > levels.gain[t] * MAX_LEVEL + levels.offset[t]).any(1)) / max(1, len(beside))

    return any(clipped(t) > CLIPPED for t in levels.changed[::EVERY])
