"""Ranges of frames, half-open: those that touch as one, what lies between them, and what overlaps one."""

from collections.abc import Callable, Iterable, Sequence
from itertools import pairwise
from typing import TypeVar

import numpy as np

_Item = TypeVar("_Item")
Range = tuple[int, int]
"""Frames start:stop."""


def merged(ranges: Iterable[Range]) -> tuple[Range, ...]:
    """The same frames as ranges in order, none of which touches another."""
    found: list[Range] = []
    for start, stop in sorted(ranges):
        if found and start <= found[-1][1]:
            first, last = found.pop()
            start, stop = first, max(last, stop)
        found.append((start, stop))
    return tuple(found)


def between(ranges: Sequence[Range], length: int) -> tuple[Range, ...]:
    """The frames 0:length that are in none of the ranges, which are in order."""
    edges = [0, *(edge for one in ranges for edge in one), length]
    return tuple((start, stop) for start, stop in zip(edges[::2], edges[1::2]) if start < stop)


def divided(ranges: Iterable[Range], cuts: Sequence[int]) -> tuple[Range, ...]:
    """The same frames, with a new range from each of some frames on."""
    edges = (sorted({start, stop, *(cut for cut in cuts if start < cut < stop)}) for start, stop in ranges)
    return tuple(part for some in edges for part in pairwise(some))


def by_time(items: Sequence[_Item], frames: Callable[[_Item], Range]) -> Callable[[int, int], list[_Item]]:
    """during(start, stop): the items, in order, that have a frame in start:stop; fast among the thousands of a film."""
    starts, stops = np.array([frames(item) for item in items], int).reshape(-1, 2).T
    return lambda start, stop: [items[index] for index in np.flatnonzero((starts < stop) & (stops > start)).tolist()]
