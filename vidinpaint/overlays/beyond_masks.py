"""`goes_on_beyond`: whether a logo or a subtitle is still there where the time range of its mask ends."""

import numpy as np

from vidinpaint.detection.marks.statistics import gradient
from vidinpaint.numerics.morphology import dilate
from vidinpaint.overlays.find import find_overlays
from vidinpaint.overlays.sighting import GONE, Sighting
from vidinpaint.overlays.steady_corners import common_gradient

COVERED = 0.5  # share of an overlay under a mask, from which on that is meant for it
MIN_EDGE, MIN_EDGES = 10.0, 0.04  # grey levels per pixel; share of a mask that the edges of what vanishes take
NEAR, CALMER = 2, 0.6  # pixels around these, and the energy that is left there; a thing that only moves keeps it
STEADY = 11  # frames before the end in which these stay in place


def goes_on_beyond(pictures: np.ndarray, mask: np.ndarray, end: int) -> bool:
    """Of pictures uint8 (T, h, w) as for `find_overlays`; the mask bool (h, w) holds for those before `end`, 3 or more.

    What never vanishes, before a camera that rests, is not recognised: it looks like the scene.
    """
    unmasked = np.zeros(pictures.shape, bool)
    if _vanishes_later(pictures, unmasked, mask, end):
        return True
    overlays = (one for one in find_overlays(pictures, unmasked) if one.start < end < one.stop)
    return any(mask[one.box.slices][one.covered].mean() > COVERED for one in overlays)


def _vanishes_later(pictures: np.ndarray, unmasked: np.ndarray, mask: np.ndarray, end: int) -> bool:
    """Whether steady edges under the mask, which the last picture lacks, go all at once after the end."""
    steady = common_gradient(pictures[np.linspace(max(0, end - STEADY), end - 1, 3).astype(int)])
    energy, last = np.square(steady).sum(0), gradient(pictures[-1])
    lost = mask & (energy > MIN_EDGE**2) & ((last * steady).sum(0) < GONE * energy)
    near = dilate(lost, NEAR)
    if lost.sum() <= MIN_EDGES * mask.sum() or np.square(last[:, near]).sum() > CALMER * energy[near].sum():
        return False
    seen = Sighting(steady * lost, pictures, unmasked, end - 1)
    return seen.frames.stop > end and seen.comes_at_once()
