"""`corrected`: an inpainted picture takes what a shade lets through, where the two differ by more than noise.

Un-blending alone would bring the noise of compression, several times as strong; so did averaging by variances, as
`fusion.py` does for marks. Inpainting alone is clean, but does not know who walks behind the box.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel, pixels_where
from vidinpaint.numerics.laplace import interpolate_in_place

DIFFERENCES = 3 / 255, 7 / 255  # in the shaded picture: from which on it counts, and from which on it counts alone
LARGEST = np.float32(20 / 255)  # a few wrong pixels must not decide for their surroundings
TEXTURE = 0.5  # share of the fine contrast that is no difference: texture that is slightly displaced beats a blur
GRAIN, NEAR = 1.0, 3.0  # sigmas in pixels: of what is averaged out, and of what is judged together
SUPPORT = 0.3  # share of its surroundings that must show the picture for a difference to count fully


def corrected(
    picture: np.ndarray, behind: np.ndarray, gain: np.ndarray, mask: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """The picture float32 (h, w, 3), changed under the mask only; and the weight of what is behind, float32 (h, w).

    behind  float32 (h, w, 3): un-blended, see `Shade.undone`; both are interpolated under the letters
    gain    float32 (h, w): that of the shade where it shows the picture, otherwise 0
    mask    bool (h, w), True = was inpainted; it holds all pixels with a gain
    """
    weight = _weight(picture, behind, gain)
    if not weight.any():
        return picture, weight
    both = np.dstack([pixels_where(gain > 0, behind, picture), weight])
    interpolate_in_place(both[None], (mask & (gain == 0))[None])
    return picture + both[..., 3:] * (both[..., :3] - picture), both[..., 3]


def _weight(picture: np.ndarray, behind: np.ndarray, gain: np.ndarray) -> np.ndarray:
    shown, grey = (gain > 0).astype(np.float32), channel_mean(picture)
    difference = _mean((behind - picture) * per_channel(gain), per_channel(shown), GRAIN)
    size = _mean(np.minimum(np.sqrt(channel_mean(difference**2)), LARGEST), shown, NEAR)
    contrast = _blurred(np.abs(grey - _blurred(grey, 2 * GRAIN)), 2 * NEAR)
    return np.asarray(shown * np.interp(size - TEXTURE * gain * contrast, DIFFERENCES, (0, 1)), np.float32)


def _mean(values: np.ndarray, weights: np.ndarray, sigma: float) -> np.ndarray:
    return np.asarray(_blurred(values * weights, sigma) / np.maximum(_blurred(weights, sigma), SUPPORT))


def _blurred(values: np.ndarray, sigma: float) -> np.ndarray:
    return np.asarray(cv2.GaussianBlur(values, (0, 0), sigma))
