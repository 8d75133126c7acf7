"""`wider_view`: the frames of a window and more of its shot, for a stage that keeps only small pictures of them.

Windows of large frames are short, and the ground under a slow shadow may show in none of their frames.
"""

from collections.abc import Iterator
from functools import reduce
from itertools import pairwise

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.masks.masks import Masks
from vidinpaint.video.readers import Reader

FRAMES = 40  # that are seen at least, if the shot has them
PIECE = 8  # frames that are read at once


def frames_in_view(masks: Masks, plan: Plan, window: Window) -> Range:
    """Those of `wider_view`. Nothing is added beyond a frame without a mask, which shows all that was hidden."""
    (start, stop), first, last = plan.shots[window.shot], window.read_start, window.read_stop
    start = start if masks.read(first, first + 1).any() else first
    stop = stop if masks.read(last - 1, last).any() else last
    missing = max(0, FRAMES - (last - first))
    after = min(stop - last, missing - min(first - start, missing // 2))
    return first - min(first - start, missing - after), last + after


def crops_in_view(plan: Plan, frames: Range) -> Box | None:
    """The box around the crops of all windows whose own frames are among these; None if there are none."""
    start, stop = frames
    crops = [crop for one in plan.windows if start <= one.start and one.stop <= stop for crop in one.crops]
    return reduce(Box.union, crops) if crops else None


def wider_view(
    reader: Reader, masks: Masks, pts: np.ndarray, frames: Range, clip: Clip, mask: np.ndarray
) -> Iterator[tuple[Clip, np.ndarray]]:
    """The frames in pieces with their masks bool (T, H, W), in order; one is the window's own `clip` and `mask`."""
    yield from pieces(reader, masks, pts, frames[0], clip.first)
    yield clip, mask
    yield from pieces(reader, masks, pts, clip.first + len(clip), frames[1])


def pieces(reader: Reader, masks: Masks, pts: np.ndarray, start: int, stop: int) -> Iterator[tuple[Clip, np.ndarray]]:
    """The frames start:stop with their masks, a few at a time; the reader stays where it is."""
    if start < stop:
        with reader.reopen() as own_reader:
            for piece in pairwise([*range(start, stop, PIECE), stop]):
                yield own_reader.read(pts, *piece), masks.read(*piece)
