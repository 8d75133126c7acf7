"""`tiled_template`: opacity and colour of a repeated mark, such that all its copies vanish as well as they can.

The mark is taken as a white layer and a black one, which change a background B by white (1 - B) - black B. What is left
of their gradients in the un-blended copies is fitted by weighted least squares, and integrated inside the mask.
"""

import cv2
import numpy as np

from vidinpaint.marks.statistics import LUMA
from vidinpaint.marks.template import Template
from vidinpaint.marks.tiles.lattice import Lattice
from vidinpaint.marks.tiles.presence import presence
from vidinpaint.marks.tiles.strokes import NEAR, plainness
from vidinpaint.numerics.gradient_domain import differences, integrated
from vidinpaint.numerics.laplace import smooth_interpolation

ROUNDS = 3  # of un-blending and fitting what is left
RIDGE = 0.25  # where all backgrounds are alike, they do not tell a grey mark from a fainter white or black one
LEAST_CONTRAST = 0.03  # of a layer with the backgrounds, below which it is left as it is
DENSEST = 0.9  # opacity
FADING = 1e-4  # see `integrated`
DEVIATION = np.float32(0.03)  # of the opacity


def tiled_template(pictures: np.ndarray, mask: np.ndarray, lattice: Lattice) -> Template:
    """Of the size of the frame.

    pictures  float32 (N, H, W, 3), RGB in [0, 1]: frames, or means of frames
    mask      bool (H, W), True = may be changed by a copy
    """
    masked = lattice.mean(mask) > 0.5
    shown = presence(pictures.mean(0) @ LUMA, lattice)
    layers = np.zeros((2, *masked.shape), np.float32)
    for _ in range(ROUNDS):
        white, alpha = layers[0].clip(0, DENSEST), layers.sum(0).clip(0, DENSEST)
        copies = (pair for picture in pictures for pair in zip(lattice.tiles(picture @ LUMA), shown))
        sums = np.asarray(sum(counts * _terms(tile, white, alpha) for (tile, _), counts in copies if counts.any()))
        means = sums[1:] / np.maximum(sums[0], 1e-6)
        layers = _possible(layers + _inside(_fitted(means), masked), means[0])
    white, alpha = (one * mask for one in _in_frame(layers, lattice))
    grey = np.dstack([white / np.maximum(alpha, 1e-6)] * 3).clip(0, 1)
    return Template(alpha, grey, DEVIATION * (alpha > 0))


def _in_frame(layers: np.ndarray, lattice: Lattice) -> tuple[np.ndarray, np.ndarray]:
    """float32 (H, W) each, of the two layers of a tile: the light that the mark adds, and its opacity."""
    return lattice.unfolded(layers[0]).clip(0, DENSEST), lattice.unfolded(layers.sum(0)).clip(0, DENSEST)


def _terms(luma: np.ndarray, white: np.ndarray, alpha: np.ndarray) -> np.ndarray:
    """float32 (7, h, w): the weight of each pixel, times 1, B, B squared, both gradients left, and B times these."""
    clean = (luma - white) / (1 - alpha)
    left, ground = differences(clean) * (1 - alpha), cv2.GaussianBlur(clean.clip(0, 1), (0, 0), NEAR)
    return np.asarray(plainness(left) * np.stack([np.ones_like(ground), ground, ground**2, *left, *left * ground]))


def _fitted(means: np.ndarray) -> np.ndarray:
    """float32 (2, 2, h, w): the gradients of the white layer and of the black one, by ridge regression."""
    ground, squares, left, products = means[0], means[1], means[2:4], means[4:]
    of_white, of_black = ((1 + RIDGE) * one + LEAST_CONTRAST**2 for one in (1 - 2 * ground + squares, squares))
    mixed = squares - ground
    white, black = left - products, -products
    solved = np.stack([of_black * white - mixed * black, of_white * black - mixed * white])
    return np.asarray(solved / (of_white * of_black - mixed**2))


def _inside(gradients: np.ndarray, inside: np.ndarray) -> np.ndarray:
    """float32 (C, h, w): pictures with gradients float32 (C, 2, h, w) inside a mask bool (h, w), and 0 outside."""
    pictures = np.dstack([integrated(down, across, FADING) for down, across in gradients])
    return (pictures - smooth_interpolation(pictures[None], inside[None])[0]).transpose(2, 0, 1)


def _possible(layers: np.ndarray, ground: np.ndarray) -> np.ndarray:
    """Where a layer is negative, only the one that has the same effect on the usual background, float32 (h, w)."""
    ground = cv2.GaussianBlur(ground, (0, 0), NEAR).clip(0.1, 0.9)
    effect = layers[0] * (1 - ground) - layers[1] * ground
    return np.where(layers.min(0) < 0, np.maximum([effect / (1 - ground), -effect / ground], 0), layers)
