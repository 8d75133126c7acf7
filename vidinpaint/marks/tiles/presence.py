"""`presence`: where a picture shows the copies of a repeated mark.

Copies on plain ground count most in what they tell together, so that a single missing one would outweigh many others.
"""

import cv2
import numpy as np

from vidinpaint.marks.tiles.lattice import Lattice
from vidinpaint.marks.tiles.search import detail_of

AROUND = 6.0  # pixels: sigma of the surroundings of a pixel
SHOWN = 0.6  # of the detail that all copies have in common


def presence(luma: np.ndarray, lattice: Lattice) -> list[np.ndarray]:
    """bool (h, w) for each tile of a picture float32 in [0, 1]: where it is in the frame and looks like the others."""
    detail = detail_of(luma)
    common = lattice.mean(detail)
    least = SHOWN * cv2.GaussianBlur(common**2, (0, 0), AROUND)
    return [
        inside & (cv2.GaussianBlur(tile * common, (0, 0), AROUND) > least) for tile, inside in lattice.tiles(detail)
    ]
