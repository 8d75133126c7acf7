"""`phases`: when a mark is all there, or not there at all. In between it may fade, slide, grow or be wiped."""

from itertools import pairwise

import numpy as np

from vidinpaint.numerics.morphology import parts_at

SETTLING = 4  # frames beside a change, in which too little of a mark is missing, or there, to be measured
LEAST = 0.6  # factor of the opacity: it is measured against a guess of the picture, which may be poor


def without_dips(opacity: np.ndarray) -> np.ndarray:
    """The factors of a mark's opacity, float32 (T,), with 1 in place of those that do not lead below `LEAST`."""
    return np.where(_changes(opacity), opacity, np.float32(1))


def phases(opacity: np.ndarray) -> list[tuple[slice, bool]]:
    """Runs of all frames, in order, each with whether the mark is steady in it; opacity: its factors, float32 (T,)."""
    moves = np.diff(without_dips(opacity)) != 0
    unsteady = np.zeros(len(opacity), bool)
    for frame in 1 + np.flatnonzero(moves):
        unsteady[max(0, frame - SETTLING) : frame + SETTLING] = True
    unsteady |= _changes(opacity) & (opacity > 0)
    edges = [0, *(1 + np.flatnonzero(np.diff(unsteady))).tolist(), len(opacity)]
    return [(slice(start, stop), not unsteady[start]) for start, stop in pairwise(edges)]


def _changes(opacity: np.ndarray) -> np.ndarray:
    return np.asarray(parts_at((opacity < LEAST)[None], (opacity != 1)[None])[0])
