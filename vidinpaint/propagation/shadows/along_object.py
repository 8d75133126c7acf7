"""`along_object`: means over frames that are moved so that their masks lie on each other, and so do their shadows."""

import numpy as np

from vidinpaint.numerics.morphology import centre_of_mass
from vidinpaint.numerics.resampling import shifted


def centres_of(masks: np.ndarray) -> np.ndarray:
    """float32 (T, 2): x and y of the mass of masks bool (T, h, w), since a stretched leg moves that of their box.

    Those of empty masks are interpolated; one at least must mark something.
    """
    marked = np.flatnonzero(masks.any((1, 2)))
    known = np.transpose([centre_of_mass(masks[t]) for t in marked])
    return np.column_stack([np.interp(range(len(masks)), marked, each) for each in known]).astype(np.float32)


def along_object(values: np.ndarray, centres: np.ndarray, decay: float) -> np.ndarray:
    """The means of values float32 (T, ..., h, w), in which a frame counts `decay` times as much as the nearer one.

    Beyond the picture and the frames, all is 0.
    """
    total, places, shape = -values, np.rint(centres), values.shape[-2:]
    for order in (range(len(values)), range(len(values))[::-1]):
        running, before = np.zeros_like(values[0]), order[0]
        for t in order:
            moved = [shifted(plane, places[before] - places[t], shape[::-1]) for plane in running.reshape(-1, *shape)]
            running, before = values[t] + np.float32(decay) * np.reshape(moved, running.shape), t
            total[t] += running
    total *= (1 - decay) / (1 + decay)
    return total
