"""Marks that jump: `in_sections` searches a long clip half a minute at a time; `without_gaps` joins their stays.

A search looks at a fixed number of frames. In a clip of minutes these are seconds apart: they show that a mark jumps,
but not when.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

import numpy as np

from vidinpaint.core.ranges import Range, between, merged
from vidinpaint.detection.detection import Detection, covered_share
from vidinpaint.detection.footage import Footage

SECTION, OVERLAP = 30.0, 6.0  # seconds; what stays for less than the overlap is whole in one section
LONG = 45.0  # seconds of a clip, from which stays of two seconds are too short for one search
STAYS = 3  # of marks that jump, at least
LARGER = 1.4  # factor by which the sides of one mark are found to differ
MOST = 0.8  # of a mark's mask
JUMP = 8  # frames between the end of a mark and the beginning of another one, up to which it has jumped


def in_sections(footage: Footage, search: Callable[[Footage], list[Detection]]) -> list[Detection]:
    """What the search finds in the whole footage; if that is long and marks jump in it, what it finds in its parts."""
    is_long = footage.times[-1] >= LONG
    footage = footage.for_step(0.5 if is_long else 1)  # the other half is for its sections
    found = search(footage)
    lasting = [one for one in found if one.frames() == (0, len(footage))]
    stays = [one for one in found if one not in lasting]
    if not is_long or len(stays) < STAYS or all(one.box.overlaps(stays[0].box) for one in stays):
        return found
    parts = [one.later(start) for start, stop in _sections(footage) for one in search(footage.cut(start, stop))]
    kept = list(lasting)
    for mark in sorted(_of_the_mark(parts, stays), key=lambda one: one.start - one.stop):
        kept += _not_yet_masked(mark, kept)
    unseen = between(merged(one.frames() for one in kept if one not in lasting), len(footage))
    kept += [part for one in stays for part in _during(one, unseen)]  # a faint mark needs the frames of the whole clip
    return sorted(kept, key=lambda one: (one.start, one.box))


def _sections(footage: Footage) -> list[Range]:
    length, overlap = max(2, footage.frames_in(SECTION)), footage.frames_in(OVERLAP)
    count = -(-(len(footage) - overlap) // (length - overlap))
    starts = np.linspace(0, max(0, len(footage) - length), count).round().astype(int).tolist()
    return [(start, min(start + length, len(footage))) for start in starts]


def _of_the_mark(parts: list[Detection], stays: list[Detection]) -> list[Detection]:
    """Those at one of its places, or of the usual size: each section is another chance to mistake a sign for a mark."""
    sizes = np.log([(one.box.width, one.box.height) for one in parts]).reshape(-1, 2)
    usual = (np.abs(sizes - np.median(sizes, axis=0)) < np.log(LARGER)).all(1) if parts else []
    return [one for one, fits in zip(parts, usual) if fits or any(one.box.overlaps(stay.box) for stay in stays)]


def _not_yet_masked(mark: Detection, others: list[Detection]) -> Iterator[Detection]:
    """A mark for those of its frames in which none of the others covers most of it."""
    then = (one for one in others if one.start < mark.stop and mark.start < one.stop)
    taken = [one.frames() for one in then if covered_share(mark.box, mark.mask, [one]) > MOST]
    return _during(mark, between(merged(taken), mark.stop))


def _during(mark: Detection, times: Iterable[Range]) -> Iterator[Detection]:
    common = ((max(start, mark.start), min(stop, mark.stop)) for start, stop in times)
    return (replace(mark, start=start, stop=stop) for start, stop in common if start < stop)


def without_gaps(marks: list[Detection]) -> list[Detection]:
    """Where one mark goes and another one comes a moment later, both last for the frames between.

    A mark that jumps is somewhere in every frame, also where it is as bright as the picture and seems to be gone.
    """
    starts, stops = {one.start for one in marks}, {one.stop for one in marks}

    def reached(edge: int, others: set[int], step: int) -> int:
        return next((frame for frame in range(edge, edge + step * (JUMP + 1), step) if frame in others), edge)

    return [replace(one, start=reached(one.start, stops, -1), stop=reached(one.stop, starts, 1)) for one in marks]
