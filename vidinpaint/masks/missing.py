"""Masks that are missing in a few frames, from those before and after: by the motion of the picture, and by its looks.

Programs that make masks lose an object for a frame or two, and it would flash up in the result. Flow loses limbs that
move fast; a model of how the object looks in the frames on both sides finds them, and tells what the flow has dragged
along. It does not see thin parts, such as kite lines: then the masks are widened by as much as the flow is in doubt.
"""

from collections.abc import Callable, Sequence
from itertools import pairwise

import numpy as np

from vidinpaint.detection.detection import packed, unpacked
from vidinpaint.masks.carrying import Motion, carried, enlarged, reduced
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import dilate, distance_outside, parts_at
from vidinpaint.numerics.threads import in_threads, one_opencv_thread
from vidinpaint.tracking.likeness import Likeness
from vidinpaint.tracking.view import View, surroundings

LONGEST = 12  # frames in a row
MANY = 2  # gaps in a shot, from which on masks are missing at its ends, too, and not left out on purpose
RESTING = 6  # frames with the same mask, which no program that follows an object makes unless it holds them so long
LIKE, UNLIKE = -0.3, -0.6  # likeness of what is the object, and of what is not, even where one mask is carried to
RECOGNISED = 0.97  # share of the masks beside a gap that must be like the object
DOUBTS = (2, 3, 5, 8, 12)  # pixels of the small pictures by which a mask is widened where it is in doubt

Range = tuple[int, int]
ReadFrames = Callable[[int, int], np.ndarray]
"""read(start, stop): the frames start:stop as uint8 (stop - start, H, W, 3) RGB."""


def missing_ranges(masks: Masks, shots: Sequence[Range]) -> tuple[Range, ...]:
    """Half-open ranges of at most `LONGEST` frames without a mask, between frames of one shot with masks that differ.

    The same mask on both sides was drawn for these times: what it marks does not move, and is not there in between.
    Nor is anything there between two masks that both rest, as those of subtitles do.
    In a shot with `MANY` such gaps, so few frames at its beginning and at its end count as well.
    """
    found = []
    for start, stop in shots:
        marked = [frame for frame in range(start, stop) if masks.share(frame)]
        gaps = [(one + 1, other) for one, other in pairwise(marked) if 1 < other - one <= LONGEST + 1]
        gaps = [gap for gap in gaps if not _is_pause(masks, *gap)]
        ends = [(start, marked[0]), (marked[-1] + 1, stop)] if len(gaps) >= MANY else []
        found += gaps + [(first, last) for first, last in ends if 0 < last - first <= LONGEST]
    return tuple(sorted(found))


def _is_pause(masks: Masks, start: int, stop: int) -> bool:
    before, after = masks.read(max(0, start - RESTING), start), masks.read(stop, min(stop + RESTING, len(masks)))
    both_rest = all(len(side) == RESTING and (side == side[0]).all() for side in (before, after))
    return both_rest or np.array_equal(before[-1], after[0])


class MissingMasks:
    """Adds to the masks of some ranges of frames, each when it is first read.

    masks  the others; ranges as `missing_ranges` returns them for these shots; motion: see `vidinpaint.masks.carrying`
    """

    def __init__(
        self, masks: Masks, ranges: Sequence[Range], shots: Sequence[Range], frames: ReadFrames, motion: Motion
    ) -> None:
        self._masks, self._ranges, self._frames, self._motion = masks, ranges, frames, motion
        self._cuts = {edge for shot in shots for edge in shot}
        self._made: dict[Range, list[bytes]] = {}

    def __call__(self, start: int, stop: int, given: np.ndarray) -> np.ndarray:
        """The masks given bool (stop - start, H, W) of the frames start:stop, completed; see `Masks.completed`."""
        completed = given.copy()
        for one in self._ranges:
            for frame in range(max(start, one[0]), min(stop, one[1])):
                if one not in self._made:
                    self._made[one] = [packed(mask) for mask in self._make(*one)]
                completed[frame - start] |= unpacked(self._made[one][frame - one[0]])
        return completed

    def _make(self, start: int, stop: int) -> list[np.ndarray]:
        """bool (H, W) of each frame, from the masks before and after; at an end of a shot, from the one there is."""
        first, last = start - (start not in self._cuts), stop + (stop not in self._cuts)
        views = dict(enumerate(map(View, self._frames(first, last)), first))
        keys = {frame: self._masks.read(frame, frame + 1)[0] for frame in views if not start <= frame < stop}
        frames = range(start, stop)

        def carried_from(key: int) -> list[np.ndarray]:
            way = 1 if key < start else -1
            return carried(keys[key], [views[frame].grey for frame in (key, *frames[::way])], self._motion)[::way]

        guesses = np.stack(in_threads(carried_from, keys), 1)
        with one_opencv_thread():
            likeness = _likeness([(views[frame], mask) for frame, mask in keys.items()], guesses)
            found = [
                _by_looks(own, likeness(views[frame]))
                if likeness
                else _by_motion(own, min(abs(frame - key) for key in keys))
                for frame, own in zip(frames, guesses)
            ]
        return [enlarged(mask.astype(np.float32), keys[min(keys)].shape) for mask in found]


def _likeness(keys: Sequence[tuple[View, np.ndarray]], guesses: np.ndarray) -> Likeness | None:
    """A model of the masks bool (H, W) of some frames; None if it misses a part of them.

    guesses  float32 (frames, keys, h, w), 0 to 1: these masks, carried to the frames between
    """
    shares = [(view, reduced(mask, view.grey)) for view, mask in keys]
    region = surroundings(np.max([guesses.max((0, 1)), *(share for _, share in shares)], 0) > 0)
    assert region is not None
    likeness = Likeness(shares, region)
    recognised = (share[dilate(likeness(view) > LIKE, 1)].sum() / share.sum() for view, share in shares)
    return likeness if min(recognised) >= RECOGNISED else None


def _by_looks(guesses: np.ndarray, likeness: np.ndarray) -> np.ndarray:
    """bool (h, w): what the guesses float32 (keys, h, w) agree on, and what looks like the object beside it."""
    likely = (guesses.min(0) > 0.5) | (guesses.max(0) > 0.5) & (likeness > UNLIKE)
    return dilate(parts_at(likely, likely | (likeness > LIKE)), 1)


def _by_motion(guesses: np.ndarray, frames: int) -> np.ndarray:
    """bool (h, w): what the guesses float32 (keys, h, w) mark, and around it as much as they lie apart there.

    Wider by a pixel for each of the frames to the nearest mask, as errors of the motion add up.
    """
    first, second = guesses[[0, -1]] > 0.5
    either = first | second
    if first.any() and second.any():
        apart = first * distance_outside(~second) + second * distance_outside(~first)
        for doubt in DOUBTS:
            either |= dilate(apart >= doubt, doubt, "disc")
    return dilate(either, frames, "disc")
