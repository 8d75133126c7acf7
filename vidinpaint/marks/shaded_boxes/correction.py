"""`corrected`: an inpainted picture takes what a shade lets through, where the two differ by more than noise.

Un-blending alone would bring the noise of compression, several times as strong; so did averaging by variances, as
`fusion.py` does for marks. Inpainting alone is clean, but does not know who walks behind the box.
"""

import cv2
import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.channels import channel_mean, per_channel, pixels_where
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.morphology import dilate

DIFFERENCES = 3 / 255, 7 / 255  # in the shaded picture: from which on it counts, and from which on it counts alone
LARGEST = np.float32(20 / 255)  # a few wrong pixels must not decide for their surroundings
TEXTURE = 0.5  # share of the fine contrast that is no difference: texture that is slightly displaced beats a blur
GRAIN, NEAR = 1.0, 3.0  # sigmas in pixels: of what is averaged out, and of what is judged together
SMOOTHED = 0.8, 3.0  # sigmas in pixels for the luma and the chroma of what is behind
BROAD = 12.0  # sigma in pixels over which the noise of chroma averages out
MOTTLED = 2.5 / 255  # contrast of details that compression leaves around letters before a plain picture
NOTICED, LEAST = 0.3, 100  # weight from which lines are continued under the letters, and pixels that must have it
SUPPORT = 0.3  # share of its surroundings that must show the picture for a difference to count fully


def corrected(
    picture: np.ndarray, behind: np.ndarray, gain: np.ndarray, mask: np.ndarray, inpaint: InpaintImage
) -> tuple[np.ndarray, np.ndarray]:
    """The picture float32 (h, w, 3), changed under the mask only; and the weight of what is behind, float32 (h, w).

    behind   float32 (h, w, 3): un-blended, see `Blend.undone`
    gain     float32 (h, w): that of the shade where it shows the picture, otherwise 0
    mask     bool (h, w), True = was inpainted; it holds all pixels with a gain
    inpaint  for the rest of the mask; with a smooth fill, broken lines would trace the letters
    """
    weight = _weight(picture, behind, gain)
    if not weight.any():
        return picture, weight
    both = np.dstack([pixels_where(gain > 0, _denoised(behind, gain > 0), picture), weight])
    hidden = mask & (gain == 0)
    interpolate_in_place(both[None], hidden[None])
    whole, weight = np.ascontiguousarray(both[..., :3]), both[..., 3]
    if np.count_nonzero(noticed := hidden & (weight > NOTICED)) >= LEAST:
        whole = inpaint(whole, hidden & dilate(noticed, round(2 * NEAR)))
    change = _without_spots(whole - picture, mask, NOISE / float(gain.max()))
    return np.clip(picture + per_channel(weight) * change, 0, 1), weight


def _without_spots(change: np.ndarray, mask: np.ndarray, noise: float) -> np.ndarray:
    """A change float32 (h, w, 3) under a mask bool (h, w), with the details of its chroma only above the noise."""
    chroma = change - per_channel(channel_mean(change))
    details = chroma - _mean(chroma, per_channel(mask.astype(np.float32)), BROAD, 1e-4)
    return np.asarray(change - details * per_channel(_share_of_noise(_blurred(channel_mean(details**2), NEAR), noise)))


def _share_of_noise(power: np.ndarray, noise: float) -> np.ndarray:
    """0 to 1, of values with this local mean square (Lee 1980, Digital Image Enhancement and Noise Filtering)."""
    return np.asarray(noise**2 / np.maximum(power, noise**2))


def _weight(picture: np.ndarray, behind: np.ndarray, gain: np.ndarray) -> np.ndarray:
    shown, grey = (gain > 0).astype(np.float32), channel_mean(picture)
    difference = _mean((behind - picture) * per_channel(gain), per_channel(shown), GRAIN)
    size = _mean(np.minimum(np.sqrt(channel_mean(difference**2)), LARGEST), shown, NEAR)
    contrast = _blurred(np.abs(grey - _blurred(grey, 2 * GRAIN)), 2 * NEAR)
    return np.asarray(shown * np.interp(size - TEXTURE * gain * contrast, DIFFERENCES, (0, 1)), np.float32)


def _denoised(behind: np.ndarray, shown: np.ndarray) -> np.ndarray:
    """Its noise would trace the letters, and the chroma at the sides of the box is that of what is beside it."""
    weights = per_channel(shown.astype(np.float32))
    fine, coarse = (_mean(behind, weights, sigma, 1e-4) for sigma in SMOOTHED)
    details = channel_mean(fine - coarse)
    details *= 1 - _share_of_noise(_mean(details**2, weights[..., 0], NEAR, 1e-4), MOTTLED)
    return np.asarray(np.clip(coarse + per_channel(details), 0, 1))


def _mean(values: np.ndarray, weights: np.ndarray, sigma: float, support: float = SUPPORT) -> np.ndarray:
    return np.asarray(_blurred(values * weights, sigma) / np.maximum(_blurred(weights, sigma), support))


def _blurred(values: np.ndarray, sigma: float) -> np.ndarray:
    return np.asarray(cv2.GaussianBlur(values, (0, 0), sigma))
