"""`without_ringing`: clears the specks that a codec leaves around the sharp edges of burnt-in letters.

They reach a few pixels beyond the mask, and trace the words on plain ground when these are gone. A mask that wide would
hide more of what moves behind it. Instead, faint detail along the mask's outline is damped to that of the picture
beside it, as by a Wiener filter (Lee 1980): a wall becomes plain again, and grass or grain stays as it is.
"""

import cv2
import numpy as np

from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate, erode

OUTSIDE, INSIDE = 4, 3  # pixels from the outline; closing seams carries specks inwards
FAINT = 10 / 255  # sigma of the bilateral filter whose residual is the detail; stronger edges are of the picture
DIAMETER, SIGMA = 7, 2.0  # samples, of that filter
OWN, BESIDE = 3, 15  # samples per side of the squares in which detail is measured
EXCESS = 1.5  # times the energy of the detail beside it that a place may have
NOTHING = 1e-8  # energy


def rim_of(mask: np.ndarray) -> np.ndarray:
    """bool (h, w): where there are specks, on both sides of the outline of a mask bool (h, w), True = inpainted."""
    return np.asarray(dilate(mask, OUTSIDE) & ~erode(mask, INSIDE))


def without_ringing(plane: np.ndarray, rim: np.ndarray, beside: np.ndarray) -> np.ndarray:
    """One plane of an inpainted picture, float32 (h, w) in [0, 1], with less faint detail in the rim.

    rim, beside  bool (h, w): the only samples that change, and some that are neither in the rim nor inpainted
    """
    detail = plane - cv2.bilateralFilter(plane, DIAMETER, FAINT, SIGMA)
    energy, weight = np.square(detail), beside.astype(np.float32)
    usual = _mean(energy * weight, BESIDE) / np.maximum(_mean(weight, BESIDE), BESIDE**-2)
    allowed = EXCESS * push_pull(usual[..., None], beside)[..., 0]
    kept = np.minimum(1, allowed / np.maximum(_mean(energy, OWN), NOTHING))
    return np.asarray(plane - rim * (1 - kept) * detail)


def _mean(values: np.ndarray, side: int) -> np.ndarray:
    return cv2.blur(values, (side, side))
