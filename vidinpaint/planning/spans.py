"""Divides a shot into spans with masks, and long spans without masks, whose frames pass through unchanged."""

import math
from collections.abc import Sequence
from itertools import groupby, pairwise

from vidinpaint.core.ranges import Range

Span = tuple[int, int, bool]
"""start, stop (half-open), whether there is something to inpaint."""
MIN_CLEAR = 12  # frames without masks that form a span of their own; each span costs a key frame


def find_spans(masks: Sequence[bool], first: int) -> list[Span]:
    """Divides the frames first ... first + len(masks) - 1 into spans, in order and without gaps.

    masks    whether each frame has a mask

    Fewer than `MIN_CLEAR` frames without masks in a row stay with their neighbours: fewer windows, fewer seams.
    """
    spans: list[Span] = []
    start = first
    for has_mask, group in groupby(masks):
        stop = start + len(list(group))
        inpainted = has_mask or stop - start < min(MIN_CLEAR, len(masks))
        if spans and spans[-1][2] == inpainted:
            start = spans.pop()[0]
        spans.append((start, stop, inpainted))
        start = stop
    return spans


def split_at_gaps(masks: Sequence[bool], first: int, length: int, slack: int) -> list[Range]:
    """Divides frames into ranges of at most length + slack frames, where possible between masks.

    A window that begins or ends without a mask needs no frames beyond. Arguments as for `find_spans` and `split_evenly`
    """
    ends = [first + index for index in range(1, len(masks)) if masks[index - 1] and not masks[index]]
    ranges = [(first, first)]
    for end in [*ends, first + len(masks)]:
        start, stop = ranges[-1]
        if end - start <= length + slack or start == stop:
            ranges[-1] = (start, end)
        else:
            ranges.append((stop, end))
    return [piece for start, stop in ranges for piece in split_evenly(start, stop, length, slack)]


def split_evenly(start: int, stop: int, length: int, slack: int) -> list[Range]:
    """Divides start:stop into ranges of at most `length` frames, whose lengths differ by at most one.

    Up to length + slack frames stay one range: a window without neighbours reads no context.
    """
    total = stop - start
    return split_into(start, stop, 1 if total <= length + slack else math.ceil(total / length))


def split_into(start: int, stop: int, count: int) -> list[Range]:
    """Divides start:stop into so many ranges, whose lengths differ by at most one."""
    return list(pairwise(start + (stop - start) * index // count for index in range(count + 1)))
