"""Masks that are missing in a few frames, from those before and after, carried along the motion of the picture.

Programs that make masks lose an object for a frame or two, and it would flash up in the result. With half of the masks
of nine real clips left out at random, the masks made here held 98 to 100 % of the object, in 1.2 to 2.3 times its
area (5 times where thin kite lines belong to it).
"""

from collections.abc import Sequence
from itertools import pairwise

import numpy as np

from vidinpaint.detection.detection import packed, unpacked
from vidinpaint.masks.carrying import Motion, ReadGrey, carried, enlarged, small
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import dilate, distance_outside
from vidinpaint.numerics.threads import in_threads

LONGEST = 12  # frames in a row
DOUBTS = (2, 3, 5, 8, 12)  # pixels of the small pictures by which a mask is widened where it is in doubt

Range = tuple[int, int]


def missing_ranges(masks: Masks, shots: Sequence[Range]) -> tuple[Range, ...]:
    """Half-open ranges of at most `LONGEST` frames without a mask, between frames of one shot with masks that differ.

    The same mask on both sides was drawn for these times: what it marks does not move, and is not there in between.
    """
    found = []
    for start, stop in shots:
        marked = [frame for frame in range(start, stop) if masks.share(frame)]
        found += [(one + 1, other) for one, other in pairwise(marked) if 1 < other - one <= LONGEST + 1]
    return tuple(gap for gap in found if (masks.read(gap[0] - 1, gap[0]) != masks.read(gap[1], gap[1] + 1)).any())


class MissingMasks:
    """Fills in the masks of some ranges of frames, each when it is first read.

    masks  the others; ranges as `missing_ranges` returns them; grey and motion: see `vidinpaint.masks.carrying`
    """

    def __init__(self, masks: Masks, ranges: Sequence[Range], grey: ReadGrey, motion: Motion) -> None:
        self._masks, self._ranges, self._grey, self._motion = masks, ranges, grey, motion
        self._made: dict[Range, list[bytes]] = {}

    def __call__(self, start: int, stop: int, given: np.ndarray) -> np.ndarray:
        """The masks given bool (stop - start, H, W) of the frames start:stop, completed; see `Masks.completed`."""
        completed = given.copy()
        for one in self._ranges:
            for frame in range(max(start, one[0]), min(stop, one[1])):
                if one not in self._made:
                    self._made[one] = [packed(mask) for mask in self._make(*one)]
                completed[frame - start] = unpacked(self._made[one][frame - one[0]])
        return completed

    def _make(self, start: int, stop: int) -> list[np.ndarray]:
        """bool (H, W) of each frame: what the mask before or the one after marks, each carried to this frame.

        Wider by a pixel for each frame to the nearest mask, as errors of the motion add up.
        """
        pictures = [small(picture) for picture in self._grey(start - 1, stop + 1)]
        before, after = self._masks.read(start - 1, start)[0], self._masks.read(stop, stop + 1)[0]
        ways = (before, pictures[:-1]), (after, pictures[:0:-1])
        forward, backward = in_threads(lambda way: carried(*way, self._motion), ways)
        either = [enlarged(_either(*both), before) for both in zip(forward, backward[::-1])]
        count = len(either)
        return [dilate(mask, min(number + 1, count - number), "disc") for number, mask in enumerate(either)]


def _either(one: np.ndarray, other: np.ndarray) -> np.ndarray:
    """float32 (h, w), 0 to 1: what two guesses of a mask mark, and around it as much as they lie apart there.

    Flow loses limbs that move fast; then the two differ, and the limb is near both of them.
    """
    either, first, second = np.maximum(one, other), one > 0.5, other > 0.5
    if first.any() and second.any():
        apart = first * distance_outside(~second) + second * distance_outside(~first)
        for doubt in DOUBTS:
            either[dilate(apart >= doubt, doubt, "disc")] = 1
    return np.asarray(either)
