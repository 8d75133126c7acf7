"""`fuse`: inpainted and un-blended pixels, averaged with weights by their variances.

`restoration.restore` estimates the variance of un-blended pixels; that of propagated and synthesised ones is not
known. But the mean square of the difference of the two, over a small neighbourhood, holds both.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel
from vidinpaint.numerics.laplace import interpolate_in_place

SIDE = 11  # pixels per side of the neighbourhood: some 300 values with their channels, and still within one texture
SHOWN = 0.4  # part of the variances that shows in the difference: both estimates lack what compression has taken
LEAST = 0.5  # variance of inpainted pixels over that of un-blended ones, however well they agree


def fuse(
    pixels: np.ndarray, unblended: np.ndarray, deviation: np.ndarray, where: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """The averaged pixels of a frame, float32 (H, W, 3), and the weight of the un-blended ones, float32 (H, W), 0 to 1.

    pixels     float32 (H, W, 3) RGB: propagated or synthesised
    unblended  float32 (H, W, 3) RGB
    deviation  float32 (H, W): standard deviation of the un-blended pixels; infinite where they say nothing
    where      bool (H, W), True = inpainted; other pixels are not changed, and have weight 0

    Where un-blended pixels say nothing, the change of those around is interpolated: else letters would stand out.
    """
    both = where & np.isfinite(deviation)
    if not both.any():
        return pixels, np.zeros_like(deviation)
    difference = unblended - pixels
    weight = _weight(difference, deviation, both)
    change = per_channel(weight) * difference
    interpolate_in_place(change[None], (where & ~both)[None])
    return pixels + change, weight


def _weight(difference: np.ndarray, deviation: np.ndarray, known: np.ndarray) -> np.ndarray:
    variance = np.where(known, deviation, np.float32(0)) ** 2
    local = channel_mean(difference**2) * known, variance, known.astype(np.float32)
    squares, usual, share = (cv2.blur(one, (SIDE, SIDE)) for one in local)
    of_inpainted = np.maximum(squares / SHOWN - usual, LEAST * usual) / (share + 1e-6) + 1e-8
    return np.asarray(known * of_inpainted / (of_inpainted + variance))
