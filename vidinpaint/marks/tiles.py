"""`tiled`: the pixels of a mark that is repeated all over the frame, as on previews of stock footage.

The network for mattes sees some of its copies well, and others, before clutter or a bright sky, hardly at all. Averaged
over the shifts of their `lattice`, each copy is as clear as most are, and what belongs to the scene is gone.

Thin lines look like a mark only before a picture that moves. So the network is also shown pictures in which the copies
have changed places: the mark stays, and what is behind it does not.
"""

from itertools import cycle

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.matte import find_matte
from vidinpaint.marks.statistics import statistics
from vidinpaint.numerics.morphology import parts_at

SURE, LIKELY = 0.6, 0.45  # mean probabilities
SHUFFLED = 16  # pictures
FILLING = 12  # shifts that fill what the first one leaves of a picture; the rest stays as it is


def pooled(values: np.ndarray, shifts: np.ndarray, box: Box) -> np.ndarray:
    """float32 (box.height, box.width, C): the sum of values float32 (h, w, C) over all copies of each pixel."""
    total = np.zeros((box.height, box.width, values.shape[2]), np.float32)
    for shift in shifts:
        move = np.column_stack([np.eye(2), shift - (box.x, box.y)])
        total += cv2.warpAffine(values, move, (box.width, box.height))
    return total


def mean_of_copies(values: np.ndarray, shifts: np.ndarray) -> np.ndarray:
    """float32 (h, w): for each pixel, the mean of values float32 (h, w) over its copies in the frame."""
    total = pooled(np.dstack([values, np.ones_like(values)]), shifts, Box(0, 0, *values.shape[::-1]))
    return total[..., 0] / total[..., 1]


def tiled(pictures: np.ndarray, changed: np.ndarray, shifts: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels of all copies.

    pictures  uint8 (N, h, w, 3) RGB: some frames
    changed   float32 (h, w): the probability that a mark changes each of their pixels, as `find_matte` tells it
    shifts    float64 (M, 2), as `shifts_of` returns them
    """
    together = find_matte(statistics(shuffled(pictures, shifts) / np.float32(255)), np.ones(changed.shape, bool))
    alone, moving = mean_of_copies(changed, shifts), mean_of_copies(together.changed, shifts)
    return parts_at(alone > SURE, (alone + moving) / 2 > LIKELY)


def shuffled(pictures: np.ndarray, shifts: np.ndarray) -> np.ndarray:
    """uint8 (`SHUFFLED`, h, w, 3), of pictures uint8 (N, h, w, 3): each has other copies at the place of each one."""
    random, size = np.random.default_rng(0), pictures.shape[2:0:-1]
    result = pictures[np.arange(SHUFFLED) % len(pictures)]
    for picture, first in zip(result, cycle(random.permutation(shifts))):
        original, unfilled = picture.copy(), np.ones(size[::-1], bool)
        for shift in (first, *random.permutation(shifts)[:FILLING]):
            move = np.column_stack([np.eye(2), shift])
            new = unfilled & (cv2.warpAffine(np.ones_like(unfilled, np.uint8), move, size) > 0)
            if new.any():
                moved = cv2.warpAffine(original, move, size, flags=cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE)
                cv2.copyTo(moved, new.view(np.uint8), picture)
                unfilled &= ~new
    return result
