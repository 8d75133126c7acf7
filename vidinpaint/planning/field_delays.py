"""`FieldDelays`: which frames show two moments, one in their even rows and one in their odd ones.

Flags do not tell: films are broadcast as interlaced, and a transcode drops the flag but keeps the combs. So the fields
of consecutive frames are woven crosswise. In a progressive clip both weaves are combed alike. In an interlaced one, the
fields of one weave are half a frame apart, like those of a frame, and those of the other three times as far.
"""

from collections.abc import Sequence
from functools import reduce
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.ranges import Range

MOVES, MIN_MOVING = 10, 100  # levels by which a sample changes where something moves, and such samples of a pair
UNEQUAL = 1.15  # ratio of the combs in the two weaves that speaks for an interlaced clip
SAME_MOMENT = 0.6  # combs of two fields of one moment, at most, relative to those of two moments
MIN_TEETH = 0.06  # relative to the combs; drawn shapes that move by two rows have unequal weaves, too, but no teeth
MIN_PAIRS, MIN_SHARE = 3, 1 / 4
"""Pairs that speak for one order of fields, less those for the other: their number, and share of all that move. Film
that was telecined, by repeating fields, has three in five."""


class FieldDelays:
    """Watches the frames of a clip in order; it keeps four numbers of each."""

    def __init__(self) -> None:
        self._last: np.ndarray | None = None
        self._combs: list[_Combs] = []

    def watch(self, columns: np.ndarray) -> None:
        """columns: uint8 (H, w), some columns of the next frame, in grey."""
        if self._last is not None:
            self._combs.append(_combs(self._last, columns))
        self._last = columns

    def of(self, shots: Sequence[Range]) -> np.ndarray | None:
        """float32 (T,): the time from the even rows of each frame to its odd ones, in frames: 0, ±.5 or ±1.

        None if all are 0.

        shots  of the frames that were watched; a shot is interlaced as a whole or not at all
        """
        combs = np.array(self._combs).reshape(-1, len(_Combs._fields))
        delays = np.zeros(len(combs) + 1, np.float32)
        for start, stop in shots:
            delays[start:stop] = _delays(*combs[start : stop - 1].T)
        return delays if delays.any() else None


class _Combs(NamedTuple):
    """Means over the samples that change from a frame to the next, in grey levels; zeros if too few do.

    own       how far the rows of the frame are from those beside them
    odd_even  the same if its odd rows are woven with the next even ones
    even_odd  and its even rows with the next odd ones
    teeth     the height of what goes back and forth over four of its rows, as no edge or line does
    """

    own: float = 0.0
    odd_even: float = 0.0
    even_odd: float = 0.0
    teeth: float = 0.0


def _combs(frame: np.ndarray, following: np.ndarray) -> _Combs:
    moving = cv2.dilate(cv2.absdiff(frame, following), np.ones((3, 1), np.uint8))[1:-1] > MOVES
    if len(frame) < 4 or np.count_nonzero(moving) < MIN_MOVING:
        return _Combs()

    def mean(values: np.ndarray) -> float:
        return float(cv2.mean(values, moving[: len(values)].view(np.uint8))[0])

    def comb(even: np.ndarray, odd: np.ndarray) -> float:
        woven = even.astype(np.int16)
        woven[1::2] = odd[1::2]
        return mean(np.abs(np.diff(woven, 2, axis=0)))

    steps = np.diff(frame.astype(np.int16), axis=0)
    zigzag = steps[:-2], -steps[1:-1], steps[2:]
    teeth = np.maximum(reduce(np.minimum, zigzag), -reduce(np.maximum, zigzag)).clip(0)
    return _Combs(comb(frame, frame), comb(following, frame), comb(frame, following), mean(teeth))


def _delays(own: np.ndarray, odd_even: np.ndarray, even_odd: np.ndarray, teeth: np.ndarray) -> np.ndarray:
    """(n + 1,): the delays of a shot, from the `_Combs` of its n pairs."""
    near, far = np.minimum(odd_even, even_odd), np.maximum(odd_even, even_odd)
    is_combed = (own > SAME_MOMENT * near) & (teeth > MIN_TEETH * own)
    votes = np.sign(even_odd - odd_even)[is_combed & (far > UNEQUAL * near)].sum()
    if abs(votes) < max(MIN_PAIRS, MIN_SHARE * np.count_nonzero(far)):
        return np.zeros(len(own) + 1)
    delays = np.select([own < SAME_MOMENT * near, near < SAME_MOMENT * own], [0, 1], 0.5)
    return np.asarray(np.sign(votes) * np.append(delays, 0.5))
