"""`along_object`: means over frames that are moved so that their masks lie on each other, and so do their shadows."""

import numpy as np

from vidinpaint.numerics.morphology import centre_of_mass
from vidinpaint.numerics.threads import shared_out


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
    planes, places = values.reshape(len(values), -1, *values.shape[-2:]), np.rint(centres).astype(int)
    total = np.empty_like(planes)
    shared_out(lambda k: _average(planes[:, k], places, decay, total[:, k]), range(planes.shape[1]))
    return total.reshape(values.shape)


def _average(values: np.ndarray, places: np.ndarray, decay: float, total: np.ndarray) -> None:
    """Write those of one plane, float32 (T, h, w), into the total; places int (T, 2)."""
    np.negative(values, out=total)
    for way in 1, -1:
        running, steps = np.zeros_like(values[0]), np.diff(places[::way], axis=0, prepend=places[::way][:1])
        for own, sums, (across, down) in zip(values[::way], total[::way], steps.tolist()):
            before, running = running, own.copy()
            running[_overlap(down), _overlap(across)] += decay * before[_overlap(-down), _overlap(-across)]
            sums += running
    total *= (1 - decay) / (1 + decay)


def _overlap(shift: int) -> slice:
    """The part of a line that another one covers, which is shifted by so many pixels."""
    return slice(shift, None) if shift >= 0 else slice(shift)
