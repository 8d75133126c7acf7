"""`matte_of`: colour and transparency of an overlay, from how little its pixels change while the scene under it does.

A pixel shows colour + transparency * scene (Porter and Duff 1984, Compositing Digital Images). So it varies over time
by its transparency times what the scene does, which is interpolated from the pixels beside it that are wholly clear.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.numerics.channels import per_channel
from vidinpaint.numerics.laplace import smooth_interpolation

ROUNDS = 3  # in each, more pixels between the letters are known to be clear
OPAQUE, CLEAR = 0.25, 0.8  # transparency that noise gives an opaque pixel, and that a clear one has at least
CONTRAST = 0.15  # share of a pixel's difference from the scene by which that is taken to vary at least
NOISE = 2 / 255  # by which every pixel is taken to vary at least


class Matte(NamedTuple):
    """colour float32 (h, w, 3), multiplied by its opacity; transparency float32 (h, w), 0 to 1."""

    colour: np.ndarray
    transparency: np.ndarray

    def over(self, scene: np.ndarray, shown: np.ndarray) -> np.ndarray:
        """float32 (h, w, 3): a scene with the overlay; its opaque pixels are those of the frame that has `shown` it."""
        transparency = per_channel(self.transparency)
        return np.where(transparency > 0, np.clip(self.colour + transparency * scene, 0, 1), shown)


def matte_of(frames: np.ndarray, covered: np.ndarray) -> Matte:
    """Of frames float32 (T, h, w, 3) RGB in [0, 1] that all show an overlay somewhere in covered, bool (h, w)."""
    mean, variation, unknown = frames.mean(0), _variation(frames), covered
    for _ in range(ROUNDS):
        scene = smooth_interpolation(frames, np.repeat(unknown[None], len(frames), 0))
        contrast = np.linalg.norm(mean - scene.mean(0), axis=-1)
        transparency = variation / np.maximum(_variation(scene), CONTRAST * contrast)
        unknown = unknown & (transparency < CLEAR)
    transparency = np.where(unknown, transparency * (transparency > OPAQUE), np.float32(1))
    return Matte(per_channel(unknown) * (mean - per_channel(transparency) * scene.mean(0)), transparency)


def _variation(frames: np.ndarray) -> np.ndarray:
    """float32 (h, w): the standard deviation over time of colours float32 (T, h, w, 3)."""
    return np.asarray(np.maximum(np.sqrt(frames.var(0).sum(-1)), NOISE))
