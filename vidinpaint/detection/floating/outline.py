"""`outline`: the pixels of a mark in its `SteadyView`.

The network for mattes knows letters and emblems. Of a broad plate it sees little, but its edges enclose it.
"""

import numpy as np

from vidinpaint.detection.floating.steady_view import INSIDE, SteadyView
from vidinpaint.detection.marks.view import LIKELY, SURE
from vidinpaint.numerics.morphology import dilate, erode, parts_at

RECOGNISED = 0.1  # of the lasting edges, that the network takes for those of a mark; with less they are of the scene
FAINT, ABOVE_GROUND = 0.25, 4.0  # an edge that encloses: relative to the strongest, and to the lower quartile of all
BESIDE = 2  # pixels by which edges reach beyond what they enclose, less one: broad parts need more room than letters
HALO = 2  # pixels around a mark: compression spoils them, and its place is rounded


def outline(view: SteadyView) -> np.ndarray:
    """bool (h, w), True = inpaint; all False if the box holds no mark."""
    is_inside = np.zeros(view.marked.shape, bool)
    is_inside[INSIDE] = True
    likely, lasting = parts_at(is_inside & (view.marked > SURE), view.marked > LIKELY), view.lasting.any(2)
    if (dilate(likely, 1)[INSIDE] & lasting).sum() <= RECOGNISED * lasting.sum():
        return np.zeros_like(likely)
    least = max(FAINT * view.strongest, ABOVE_GROUND * float(np.quantile(view.strength, 0.25)))
    edges = dilate(is_inside & (view.strength > least), 1)
    edges = parts_at(edges & (view.marked > LIKELY), edges)
    enclosed = ~parts_at(~is_inside & ~edges, ~edges)
    return dilate(likely | erode(enclosed, BESIDE), HALO)
