"""Masks that are held for some frames while their object moves on, as when only every third frame was segmented.

The object steps out of its mask, which then catches up with a jump. So the outline of a mask lies on the edges of the
first of its frames, and less so in the last. Where the pictures are repeated, too, it fits all of them alike.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.masks.carrying import ReadGrey, small
from vidinpaint.masks.late import MIN_GAIN, outline_strengths
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.missing import LONGEST

MIN_HELD = 0.4  # of the frames with a mask; half of them are held at half the rate
MIN_RANGES, MEASURED = 4, 8  # fewer may agree by chance; so many are compared with the picture


def held_ranges(masks: Masks, shots: Sequence[Range], grey: ReadGrey) -> tuple[Range, ...]:
    """Half-open ranges of at most `LONGEST` frames that repeat the mask before them; none unless it fits them worse."""
    ranges = [one for shot in shots for one in _repeating(masks, *shot)]
    marked = sum(masks.share(frame) > 0 for frame in range(len(masks)))
    if len(ranges) < MIN_RANGES or sum(stop - start for start, stop in ranges) < MIN_HELD * marked:
        return ()

    def gain(start: int, stop: int) -> float:
        mask, pictures = masks.as_drawn().read(start, start + 1), grey(start - 1, stop)
        first, last = (outline_strengths(mask, small(pictures[at]))[0] for at in (0, -1))
        return first / last

    gains = [gain(*one) for one in ranges[:: -(-len(ranges) // MEASURED)]]
    return tuple(ranges) if np.median(gains) >= MIN_GAIN else ()


def _repeating(masks: Masks, start: int, stop: int) -> Iterator[Range]:
    """Those of one shot that lead to another mask, or to its end; by boxes and areas, so that no mask is read again."""
    extents = {frame: (masks.boxes(frame), masks.share(frame)) for frame in range(start, stop)}
    changes = [frame for frame, extent in extents.items() if extent != extents.get(frame - 1)]
    for first, end in pairwise([*changes, stop]):
        if 1 < end - first <= LONGEST + 1 and masks.share(first) and (end == stop or masks.share(end)):
            yield first + 1, end
