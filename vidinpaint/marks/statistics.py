"""`statistics`: what frames have in common, pixel by pixel; the network for mattes sees nothing else of them.

A mark changes the mean, the darkest and the brightest value of a pixel as it changes each frame, and it lowers their
deviation by the factor 1 - alpha. Its edges are in every frame, so that they are left in the median of the gradients
(Dekel et al., "On the Effectiveness of Visible Watermarks", CVPR 2017, equation 4).
"""

import numpy as np

from vidinpaint.numerics.gradient_domain import integrated
from vidinpaint.numerics.median import median

LUMA = np.array([0.299, 0.587, 0.114], np.float32)
"""BT.601; the split into luma and chroma may use any weights."""
CHANNELS = 7
_FADING = 0.004  # 1 / pixels squared: what is integrated from an edge fades over some 16 pixels


def statistics(frames: np.ndarray) -> np.ndarray:
    """float32 (h, w, `CHANNELS`) of frames float32 (T, h, w, 3), RGB in [0, 1].

    The mean of red, green and blue; of the luma the standard deviation, the minimum and the maximum; and the picture
    that the median of its gradients makes, around 0.
    """
    luma = frames @ LUMA
    lasting = integrated(median(np.diff(luma, axis=1)), median(np.diff(luma, axis=2)), _FADING)
    return np.dstack([frames.mean(0), luma.std(0), luma.min(0), luma.max(0), lasting]).astype(np.float32)
