"""`presence`: where a picture shows the copies of a repeated mark.

Copies on plain ground count most in what they tell together, so that a single missing one would outweigh many others.
"""

import cv2
import numpy as np

from vidinpaint.marks.tiles.lattice import Lattice
from vidinpaint.marks.tiles.search import detail_of

AROUND = 12.0  # pixels: sigma of the surroundings of a pixel
SHOWN = 0.6  # of the detail that all copies have in common
CHANCE = 0.02  # of the mean product of details: without this allowance, those that agree by chance would be chosen


def presence(luma: np.ndarray, lattice: Lattice) -> np.ndarray:
    """bool (N, h, w): where each tile of a picture float32 in [0, 1] is in the frame, and looks like the others."""
    tiles, inside = (np.stack(one) for one in zip(*lattice.tiles(detail_of(luma))))
    tiles, count = tiles * inside, inside.sum(0, dtype=np.float32)
    others = (tiles.sum(0) - tiles) / np.maximum(count - 1, 1)
    alike = np.stack([cv2.GaussianBlur(product, (0, 0), AROUND) for product in tiles * others])
    return np.asarray(inside & (alike > SHOWN * alike.sum(0) / np.maximum(count, 1) - CHANCE))
