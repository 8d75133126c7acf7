"""`steady_runs`: when a panel is all there, or not there at all. It may slide, grow or be wiped in between."""

from itertools import pairwise

import numpy as np

from vidinpaint.numerics.morphology import parts_at

SETTLING = 4  # frames beside a change, in which most of a panel is in place and its opacity seems full
LEAST = 0.6  # factor of the opacity: it is measured against a guess of the picture, which is poor under a broad panel


def without_dips(opacity: np.ndarray) -> np.ndarray:
    """The factors of a panel's opacity, float32 (T,), with 1 in place of those that do not lead below `LEAST`."""
    is_change = parts_at((opacity < LEAST)[None], (opacity != 1)[None])[0]
    return np.where(is_change, opacity, np.float32(1))


def steady_runs(opacity: np.ndarray) -> list[slice]:
    """The runs of frames, in order, in which the factors of a panel's opacity, float32 (T,), stay at 0 or at 1."""
    edges = [0, *(1 + np.flatnonzero(np.diff(opacity))).tolist(), len(opacity)]
    runs = (
        slice(start + SETTLING * (start > 0), stop - SETTLING * (stop < len(opacity)))
        for start, stop in pairwise(edges)
        if opacity[start] in (0, 1)
    )
    return [run for run in runs if run.start < run.stop]
