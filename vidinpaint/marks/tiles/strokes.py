"""`strokes_of`: the pixels of a repeated mark, from the gradients that its copies agree on.

Each copy has another background, as have the images of Dekel et al., "On the Effectiveness of Visible Watermarks"
(CVPR 2017), section 3.1. They are few, so that each counts by how plain it is, and by how well it shows the mark.
"""

import cv2
import numpy as np

from vidinpaint.marks.tiles.lattice import Lattice
from vidinpaint.marks.tiles.presence import presence
from vidinpaint.numerics.gradient_domain import differences, integrated
from vidinpaint.numerics.morphology import parts_at

NEAR = 2.0  # pixels: sigma of the surroundings of a pixel
NOISE = 3 / 255  # gradient that even plain ground has
LEAST_CONTRAST = 0.05  # even white ground counts a little, since the mark may have a shadow
CHANCE, AGREED = 1.2, 2.0  # copies that agree on a gradient: between these, it begins to count
FADING = 0.004  # see `integrated`
SURE, LIKELY = 0.55, 0.25  # of the usual opacity
BEST, USUAL = 0.97, 0.9  # quantiles: of the agreement, and of the opacity where that is exceeded


def plainness(gradients: np.ndarray) -> np.ndarray:
    """float32 (h, w): the inverse of the variance of gradients float32 (2, h, w) around each pixel."""
    return np.asarray(1 / (cv2.GaussianBlur(np.square(gradients).sum(0), (0, 0), NEAR) + NOISE**2))


def strokes_of(luma: np.ndarray, lattice: Lattice) -> np.ndarray:
    """bool (h, w): in a picture float32 (h, w) in [0, 1], the pixels that all copies change."""
    sums = np.asarray(
        sum(shown * _terms(tile) for (tile, _), shown in zip(lattice.tiles(luma), presence(luma, lattice)))
    )
    common, agreement = max(map(_common, sums), key=lambda one: np.square(one[1]).sum())
    down, across = common * np.interp(agreement, (CHANCE, AGREED), (0, 1))
    opacity = integrated(down, across, FADING)
    opacity = np.abs(opacity - np.median(opacity))
    usual = np.quantile(opacity[agreement >= np.quantile(agreement, BEST)], USUAL)
    strokes = parts_at((opacity > SURE * usual) & (agreement > AGREED), opacity > LIKELY * usual)
    return np.asarray(lattice.unfolded(strokes.astype(np.float32)) > 0.5)


def _terms(tile: np.ndarray) -> np.ndarray:
    """float32 (2, 3, h, w), for a white mark and a black one: weight times contrast, times gradients and contrast."""
    gradients, ground = differences(tile), cv2.GaussianBlur(tile, (0, 0), NEAR)
    contrasts = np.maximum([1 - ground, ground], LEAST_CONTRAST)
    return np.asarray(plainness(gradients) * np.stack([one * np.stack([*gradients, one]) for one in contrasts]))


def _common(sums: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """The gradients of the opacity, float32 (2, h, w), and about how many copies agree on them, float32 (h, w)."""
    products, weights = sums[:2], np.maximum(sums[2], 1e-6)
    return products / weights, cv2.GaussianBlur(np.square(products).sum(0) / weights, (0, 0), NEAR)
