"""The frames around one frame, moved so that their masks lie on its own: a shadow then stays about where it is."""

from collections.abc import Iterator

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import centre_of_mass

Region = tuple[slice, slice]
Centres = list[np.ndarray | None]
NEIGHBOURS = 6  # frames before and after that decide where a frame cannot be compared


def centres_of(masks: np.ndarray) -> Centres:
    """Of the mass of masks bool (T, H, W), since a stretched leg moves that of their box; None for an empty one."""
    return [centre_of_mass(mask) if mask.any() else None for mask in masks]


def neighbours(
    centres: Centres, t: int, shape: tuple[int, ...], frames: int = NEIGHBOURS
) -> Iterator[tuple[int, Region, Region]]:
    """So many frames before and after t, with the regions of t and of each that overlap when their centres do."""
    for other in range(max(0, t - frames), min(len(centres), t + frames + 1)):
        here, there = centres[t], centres[other]
        if other != t and here is not None and there is not None:
            x, y = map(round, (here - there).tolist())
            size = shape[1] - abs(x), shape[0] - abs(y)
            yield other, Box(max(x, 0), max(y, 0), *size).slices, Box(max(-x, 0), max(-y, 0), *size).slices


def votes_around(votes: np.ndarray, centres: Centres, t: int, frames: int = NEIGHBOURS) -> np.ndarray:
    """int8 (H, W): the sum of votes, int8 (T, H, W), over these neighbours; it must fit into 8 bits."""
    total = np.zeros(votes.shape[1:], np.int8)
    for other, here, there in neighbours(centres, t, total.shape, frames):
        total[here] += votes[other][there]
    return total
