"""`free_captured`: a large thing that passes a slow camera is not the background.

A plane is fitted to what most pixels near a mask do, and for some frames these may be those of a bus. The ground would
then seem to jump, and take a piece of the bus with it. But a part of the picture goes on as before, which it does not
when the camera itself swings.
"""

import numpy as np

from vidinpaint.core.flow_pair import GRID, sampled_flow
from vidinpaint.core.numbering import ranges_of
from vidinpaint.flow.planar import fitted_plane, planar_fields
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.morphology import areas
from vidinpaint.numerics.resampling import repeated

SLOW = 1.5  # pixels per frame of the camera, in most frames
MIN_JUMP = 1.5  # pixels per frame from its usual motion, in the mean of the picture
CLOSE, MOST = 0.3, 1.0  # to the usual motion: as a share of the jump, and in pixels per frame at most
MIN_SHARE = 0.15  # of the known pixels, which are so close in most frames of a passage


def free_captured(planes: np.ndarray, flow: np.ndarray, known: np.ndarray) -> None:
    """Fit such planes, float64 (P, 8), to that part alone, in place; flow and known: see `fit_planar`."""
    if not len(planes):
        return
    samples, trusted, usual = sampled_flow(flow, GRID), known[:, ::GRID, ::GRID], np.median(planes, 0)
    ground = planar_fields(usual[None], *trusted.shape[1:])
    if lengths(ground).mean() > SLOW:
        return
    jumps = lengths(planar_fields(planes, *trusted.shape[1:]) - ground).mean((1, 2))
    close = trusted & (lengths(samples - ground) < np.minimum(CLOSE * jumps, MOST)[:, None, None])
    goes_on = areas(close) > MIN_SHARE * areas(trusted)
    for first, last in ranges_of(np.flatnonzero(jumps > MIN_JUMP).tolist()):
        if goes_on[first : last + 1].mean() < 0.5:
            continue
        for pair in range(first, last + 1):
            calm = known[pair] & repeated(close[pair], GRID, *known.shape[1:])
            planes[pair] = fitted_plane(flow[pair], calm) if goes_on[pair] else usual
