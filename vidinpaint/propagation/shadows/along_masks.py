"""The frames around one frame, moved so that their masks lie on its own: a shadow then stays about where it is."""

from collections.abc import Iterator

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.morphology import centre_of_mass

Region = tuple[slice, slice]
Centres = np.ndarray  # float32 (T, 2): x and y
NEIGHBOURS = 6  # frames before and after that decide where a frame cannot be compared


def centres_of(masks: np.ndarray) -> Centres:
    """Of the mass of masks bool (T, H, W), since a stretched leg moves that of their box; NaN for an empty one."""
    return np.array([centre_of_mass(mask) for mask in masks])


def neighbours(
    centres: Centres, t: int, shape: tuple[int, ...], frames: int = NEIGHBOURS
) -> Iterator[tuple[int, Region, Region]]:
    """So many frames before and after t, with the regions of t and of each that overlap when their centres do."""
    for other, x, y in _shifts(centres, t, frames).tolist():
        size = shape[1] - abs(x), shape[0] - abs(y)
        yield other, Box(max(x, 0), max(y, 0), *size).slices, Box(max(-x, 0), max(-y, 0), *size).slices


def votes_around(votes: np.ndarray, centres: Centres, t: int, frames: int = NEIGHBOURS) -> np.ndarray:
    """int8 (H, W): the sum of votes, int8 (T, H, W), over these neighbours; it must fit into 8 bits."""
    total = np.zeros(votes.shape[1:], np.int8)
    _add_shifted(votes, _shifts(centres, t, frames), total)
    return total


def _shifts(centres: Centres, t: int, frames: int) -> np.ndarray:
    """int64 (N, 3): each neighbour that has a mask, and x and y of the way from its centre to that of frame t."""
    others = np.arange(max(0, t - frames), min(len(centres), t + frames + 1))
    shifts = np.column_stack([others, np.rint(centres[t] - centres[others])])
    return np.asarray(shifts[(others != t) & ~np.isnan(shifts[:, 1])], np.int64)


@kernel
def _add_shifted(votes, shifts, total):  # type: ignore[no-untyped-def]
    H, W = total.shape
    for number in range(len(shifts)):
        other, dx, dy = shifts[number]
        for y in range(max(dy, 0), H + min(dy, 0)):
            here, there = total[y, max(dx, 0) :], votes[other, y - dy, max(-dx, 0) :]
            for x in range(W - abs(dx)):
                here[x] += there[x]
