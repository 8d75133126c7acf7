"""Masks that pass quickly: what they hide is seen a few frames later, so that they need no long windows.

A crop holds all of an object's way during its window. In short windows, that of a ball is a small part of the frame.
"""

from collections.abc import Callable, Sequence
from functools import reduce

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box


def are_passing(boxes: Sequence[tuple[Box, ...]], shifts: np.ndarray) -> bool:
    """Whether the place of the masks in each of T frames is clear in another one of them.

    boxes   for each frame those of its masks
    shifts  float (T,): pixels that the picture has moved from the previous frame, in any direction; masks that are no
            faster may stay on the same background
    """
    places, travelled = [reduce(Box.union, own) if own else None for own in boxes], np.cumsum(shifts)

    def are_apart(t: int, other: int) -> bool:
        one, another = places[t], places[other]
        return not (one and another) or _gap(one, another) >= abs(travelled[other] - travelled[t])

    frames = range(len(places))
    return all(any(are_apart(t, other) for other in frames) for t in frames)


def divided_by_passing(pieces: Sequence[Range], pass_in: Callable[[int, int], bool]) -> list[tuple[Range, bool]]:
    """Consecutive ranges of frames, and whether masks pass in them, pass_in(start, stop); the others are joined."""
    divided: list[tuple[Range, bool]] = []
    for start, stop in pieces:
        passing = pass_in(start, stop)
        joins = divided and not (passing or divided[-1][1])
        divided.append(((divided.pop()[0][0] if joins else start, stop), passing))
    return divided


def _gap(one: Box, other: Box) -> int:
    """Pixels between two boxes, along the axis on which there are more; negative where they overlap."""
    both = one.union(other)
    return max(both.width - one.width - other.width, both.height - one.height - other.height)
