"""`mask_ends`: where masks begin or end at once, within a shot; and whether a moving object goes on beyond them."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.masks.carrying import Motion, ReadGrey, flow_error, reduced, small
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.missing import LONGEST

RUN = 4  # frames with a mask before its end, at least; what is faster or briefer is hardly propagated
MIN_SHARE = 0.25  # of the area of all masks in that frame: a small part does not decide for a large one
MIN_LEFT = 0.5  # of its largest area in these: the mask of what leaves the picture, or is hidden, dwindles
MAX_ERROR, NOISE = 1.6, 1.0  # of the worst flow up to and across the end, relative to the others; grey levels


class End(NamedTuple):
    """Of the largest part of the masks that ends there; a beginning is an end in reversed time.

    inside, outside  up to `LONGEST` frames of the shot on each side, from the nearest on
    box              of that part, in the last frame that has it
    """

    inside: range
    outside: range
    box: Box

    @property
    def cut(self) -> int:
        """The later one of the two frames between which it lies."""
        return max(self.inside[0], self.outside[0])

    def mask(self, masks: Masks, frame: int) -> np.ndarray:
        """bool (H, W): the mask of a frame within the box."""
        whole = masks.read(frame, frame + 1)[0]
        part = np.zeros_like(whole)
        part[self.box.slices] = whole[self.box.slices]
        return part


def mask_ends(masks: Masks, shot: Range, cuts: Iterable[int]) -> Iterator[End]:
    """Those just before some frames of a shot, other than its first. No mask is read: their boxes decide."""
    for cut in cuts:
        sides = range(cut - 1, shot[0] - 1, -1)[:LONGEST], range(cut, shot[1])[:LONGEST]
        for inside, outside in (sides, sides[::-1]) if masks.boxes(cut - 1) != masks.boxes(cut) else ():
            boxes = masks.boxes(inside[0])
            ending = [box for box in boxes if not _area_at(box, masks.boxes(outside[0]))]
            if ending and sum(box.area for box in ending) >= MIN_SHARE * sum(box.area for box in boxes):
                end = End(inside, outside, max(ending, key=lambda box: box.area))
                if _is_abrupt(masks, end):
                    yield end


def _is_abrupt(masks: Masks, end: End) -> bool:
    areas = [_area_at(end.box, masks.boxes(frame)) for frame in end.inside[:RUN]]
    return len(areas) == RUN and all(areas) and end.box.area >= MIN_LEFT * max(areas)


def _area_at(box: Box, others: Sequence[Box]) -> int:
    """That of the largest of the others that overlaps a box; 0 if none does."""
    return max((other.area for other in others if box.intersection(other)), default=0)


def ends_in_motion(masks: Masks, end: End) -> bool:
    """Whether the mask moves up to its end, and does not soon come back."""
    moves = any(end.box not in masks.boxes(frame) for frame in end.inside[:RUN])
    return moves and not any(_area_at(end.box, masks.boxes(frame)) for frame in end.outside)


def object_goes_on(masks: Masks, end: End, grey: ReadGrey, motion: Motion) -> bool:
    """Whether flow finds what is under the mask beyond its end as well as before; see `vidinpaint.masks.carrying`."""
    frames = [end.outside[0], *end.inside[:RUN]]
    pictures = dict(enumerate(map(small, grey(min(frames), max(frames) + 1)), min(frames)))

    def error(frame: int, other: int) -> float:
        own = pictures[frame]
        return flow_error(reduced(end.mask(masks, frame), own), own, pictures[other], motion)

    *_, second, worst = sorted(map(error, frames[1:], frames))  # a mask may outlast its object by a frame or two
    return worst <= MAX_ERROR * (second + NOISE)
