"""`Masks`: the union of all masks of a clip, read frame by frame when they are needed."""

import logging
from bisect import bisect_right
from collections.abc import Callable, Sequence
from copy import copy
from dataclasses import replace
from fractions import Fraction
from itertools import pairwise
from pathlib import Path

import numpy as np

from vidinpaint.core.errors import MaskError
from vidinpaint.core.orientation import UPRIGHT, Turn
from vidinpaint.core.progress import WORTH_A_BAR, Progress
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detections
from vidinpaint.masks.groups import Origin, mask_groups
from vidinpaint.masks.growing import AUTO, check_pixels, grown
from vidinpaint.masks.interval import Interval, MaskExtent
from vidinpaint.masks.layers import Layer, open_layer
from vidinpaint.masks.mask_size import MaskSize
from vidinpaint.masks.sources.interface import ReadFrames, ReadVideo, TargetClip
from vidinpaint.masks.specs import KINDS, MaskSpec

log = logging.getLogger(__name__)

MAX_SHARE = 0.5  # of the picture: masks that cover more may be negatives, and are noted


class Masks:
    """The union of all masks of a clip: bool, True = inpaint. To be read by one thread at a time.

    The extents of the masks are measured when they are first needed, one interval at a time: a worker that receives
    the plan need not read the masks of the whole clip.

    groups   the same masks as `open_masks` was given them, see `mask_groups`
    objects  those of them that outline objects, if there are others as well; else None
    """

    def __init__(
        self, intervals: list[Interval], notes: list[str], files: Sequence[str] = (), objects: "Masks | None" = None
    ) -> None:
        """`intervals` in order, without gaps, from frame 0 on; `notes` for the report; `files`: names, if all are."""
        self.groups: Sequence[tuple[Origin, Masks]] = ()
        self.objects = objects
        self._notes, self._files = notes, files
        self._intervals = intervals
        self._starts = [interval.start for interval in intervals]
        self._extents_of: dict[int, list[MaskExtent]] = {}

    @classmethod
    def union(cls, parts: Sequence["Masks"], objects: "Masks | None" = None) -> "Masks":
        """What any of one or more masks of a clip marks, with the notes of all."""
        if len(parts) == 1:
            return copy(parts[0])  # whose extents need not be measured again
        edges = sorted({len(parts[0]), *(start for part in parts for start in part._starts)})
        intervals = [
            Interval.union(start, stop, [part._intervals[bisect_right(part._starts, start) - 1] for part in parts])
            for start, stop in pairwise(edges)
        ]
        notes = dict.fromkeys(note for part in parts for note in part._notes)
        return cls(intervals, [*notes], parts[0]._files, objects)

    def __len__(self) -> int:
        return self._intervals[-1].stop

    def edited(
        self, edges: Sequence[int], edit: Callable[[int, int, np.ndarray], np.ndarray], note: str = ""
    ) -> "Masks":
        """Masks that differ from these between some frames.

        edges   the frames from which on `edit` does something else
        edit    edit(start, stop, masks): the masks of the frames start:stop, bool (stop - start, H, W) or, where they
                are all the same, (H, W), and the same for all frames between two edges
        note    a sentence about it for the report. Default: none
        """
        inner = {edge for edge in edges if 0 < edge < len(self)}
        pieces = []
        for interval in self._intervals:
            bounds = sorted({interval.start, interval.stop, *(inner & set(range(interval.start, interval.stop)))})
            pieces += [interval.edited(start, stop, edit) for start, stop in pairwise(bounds)]
        objects = self.objects and self.objects.edited(edges, edit)
        return Masks(pieces, [*self._notes, *([note] if note else [])], self._files, objects)

    def completed(self, complete: Callable[[int, int, np.ndarray], np.ndarray], note: str) -> "Masks":
        """As `edited`, but only where the masks change from frame to frame: `complete` always gets (T, H, W)."""
        pieces = [one.edited(one.start, one.stop, complete) if one.moving else one for one in self._intervals]
        return Masks(pieces, [*self._notes, note], self._files)

    def with_note(self, note: str) -> "Masks":
        """The same masks, with one more sentence for the report."""
        noted = copy(self)  # whose extents need not be measured again
        noted._notes = [*self._notes, note]
        return noted

    @property
    def grown(self) -> bool:
        """Whether the masks are dilated by a `grow` other than 0."""
        return any(interval.grow for interval in self._intervals)

    @property
    def edges(self) -> list[int]:
        """The frames, in order, at which the time range of a mask begins or has ended."""
        return self._starts[1:]

    @property
    def are_sequence(self) -> bool:
        """Whether there is a mask for each frame, and not only images and boxes that hold for some time."""
        return any(interval.moving for interval in self._intervals)

    def as_drawn(self) -> "Masks":
        """These masks, with those that move as they were before `grow`."""
        if not self.grown:
            return self  # whose extents need not be measured again
        return Masks([replace(interval, grow=0) for interval in self._intervals], self._notes, self._files)

    def replaced(self, start: int, stop: int, others: "Masks") -> "Masks":
        """These masks, with others in the frames start:stop."""
        parts = [*self._between(0, start), *others._between(start, stop), *self._between(stop, len(self))]
        if not (self.objects or others.objects):
            return Masks(parts, self._notes)
        return Masks(parts, self._notes, (), (self.objects or self).replaced(start, stop, others.objects or others))

    def _between(self, start: int, stop: int) -> list[Interval]:
        cuts = [(max(one.start, start), min(one.stop, stop), one) for one in self._intervals]
        return [replace(one, start=first, stop=last) for first, last, one in cuts if first < last]

    @property
    def notes(self) -> list[str]:
        """Sentences for the report: masks that mark nothing or nearly everything, boxes that reach out of the frame."""
        if self.empty:
            return [*self._notes, "the masks mark nothing in the whole clip"]
        share = sum(map(self.share, range(len(self)))) / len(self)
        if share <= MAX_SHARE:
            return self._notes
        return [*self._notes, f"the masks cover {share:.0%} of the picture: what is white, or opaque, is inpainted"]

    def check_that_files_mark_something(self) -> None:
        """Raise MaskError for masks from files that mark nothing in the whole clip: that is hardly meant."""
        if self._files and self.empty:
            raise MaskError(
                "a mask that marks something",
                f"{' and '.join(self._files)}, which marks nothing in any frame",
                "Values over 127 mean inpaint, or opaque pixels where the opacity varies.",
            )

    @property
    def empty(self) -> bool:
        """Whether there is nothing to inpaint in the whole clip."""
        return not any(boxes for number in range(len(self._intervals)) for boxes, _ in self._extents(number))

    def read(self, start: int, stop: int) -> np.ndarray:
        """bool (stop - start, H, W), read-only: the masks of the frames start:stop."""
        first = bisect_right(self._starts, start) - 1
        pieces = []
        for interval in self._intervals[first:]:
            if interval.start >= stop:
                break
            pieces.append(interval.read(max(start, interval.start), min(stop, interval.stop)))
        masks = pieces[0]
        if len(pieces) > 1:  # of views that repeat a mask, NumPy would make an array in which time varies fastest
            masks = np.concatenate(pieces, out=np.empty((sum(map(len, pieces)), *masks.shape[1:]), bool))
        masks.flags.writeable = False
        return masks

    def boxes(self, index: int) -> tuple[Box, ...]:
        """Boxes that hold the mask of one frame, one per connected part; the same tuple wherever nothing moves."""
        return self._extent(index)[0]

    def share(self, index: int) -> float:
        """Share of one frame that is masked, 0 to 1."""
        return self._extent(index)[1]

    def measure(self, progress: Progress, task: str) -> None:
        """Read all masks for their extents now, if they are so many that it should be shown."""
        unread = {at: one for at, one in enumerate(self._intervals) if one.moving and at not in self._extents_of}
        if (count := sum(one.stop - one.start for one in unread.values())) >= WORTH_A_BAR:
            progress.begin(task, count)
            self._extents_of.update({at: one.scan(progress.advance) for at, one in unread.items()})

    def _extent(self, index: int) -> MaskExtent:
        number = bisect_right(self._starts, index) - 1
        return self._extents(number)[index - self._starts[number]]

    def _extents(self, number: int) -> list[MaskExtent]:
        if number not in self._extents_of:
            self._extents_of[number] = self._intervals[number].scan()
        return self._extents_of[number]


def open_masks(
    specs: Sequence[MaskSpec],
    width: int,
    height: int,
    pts: np.ndarray,
    time_base: Fraction,
    *,
    grow: int = 0,
    resize: bool = False,
    read_video: ReadVideo | None = None,
    read_frames: ReadFrames | None = None,
    zero: int | None = None,
    turn: Turn = UPRIGHT,
    pixel_aspect: Fraction = Fraction(1),
    origin: int | None = None,
    before: int = 0,
    total: int | None = None,
    numbers: Sequence[int] | None = None,
    detections: Detections | None = None,
) -> Masks:
    """The union of all `specs` for a clip of width x height pixels with the time stamps pts (int64, in time_base s).

    The masks refer to the clip as players show it, with this width and height; those that are read have the orientation
    of the stored frames.

    grow         pixels by which every mask is dilated with a disc, 0 to 1000, or AUTO. Default: 0
    resize       scale masks of another size (nearest neighbour) instead of refusing them. Default: False
    read_video   opens a mask video. Default: None, mask videos are refused
    read_frames  reads the clip's frames. Default: None, masks that depend on the frames are refused
    zero         time stamp from which the times of masks are counted, at which a player shows 0:00. Default: `origin`
    turn         what players do with the stored frames. Default: nothing
    pixel_aspect  width of a pixel divided by its height, as players show the clip. Default: 1
    origin, before, total  where these frames lie in the source that they are a part of: the time stamp of its first
                           frame, its number of frames before these, and in all. Default: they are the whole source
    numbers      the numbers in the file names of all frames of the source, with which masks are paired by their
                 numbers. Default: None, the frames have none
    detections   what masks that search the clip have found. Default: None, such masks are refused

    Raises MaskError for a mask that cannot be read or does not match the clip, SettingError for `grow` out of range.
    """
    if grow != AUTO:
        check_pixels(grow)
    if not specs:
        raise MaskError("at least one mask", "none", KINDS)
    notes: list[str] = []

    def note(text: str) -> None:
        if text not in notes:
            notes.append(text)
            log.warning(text)

    first = int(pts[0]) if origin is None else origin
    size = MaskSize(width, height, resize, pixel_aspect, note)
    clip = TargetClip(
        "", size, pts, time_base, first if zero is None else zero, first, before,
        len(pts) if total is None else total, 0, len(pts), note, read_video, read_frames, numbers,
    )  # fmt: skip
    found = detections.of_mask if detections else [None] * len(specs)
    layers = [
        open_layer(spec, replace(clip, detections=of_mask, any_found=any(found))).turned(turn.inverse())
        for spec, of_mask in zip(specs, found)
    ]
    if not any(layer.first < layer.stop for layer in layers):
        times = f"{len(pts)} frames that no mask applies to: {'; '.join(notes)}"
        raise MaskError("a mask for some frame of the clip", times, "Correct the time behind the @ of the mask.")
    stored_width, stored_height = turn.inverse().size(width, height)
    names, shape = [spec.name for spec in specs], (stored_height, stored_width)
    files = names if all(isinstance(spec.source, Path) for spec in specs) else ()

    def group(indices: list[int]) -> Masks:
        own_layers, own_names = [layers[index] for index in indices], [names[index] for index in indices]
        return Masks(_intervals(own_layers, own_names, len(pts), shape, grow), notes, files)

    groups = [(kind, group(indices)) for kind, indices in mask_groups(specs, layers)]
    masks = Masks.union([one for _, one in groups])
    masks.groups = groups
    return masks


def _intervals(layers: list[Layer], names: list[str], length: int, shape: tuple[int, int], grow: int) -> list[Interval]:
    """The clip, divided wherever a mask begins or ends."""
    dilated = [grown(layer.mask, grow) if isinstance(layer.mask, np.ndarray) else layer.mask for layer in layers]
    inner = {edge for layer in layers for edge in (layer.first, layer.stop) if 0 < edge < length}
    intervals = []
    for start, stop in pairwise([0, *sorted(inner), length]):
        still, moving = np.zeros(shape, bool), []
        for layer, name, mask in zip(layers, names, dilated):
            if not layer.covers(start):
                continue
            if isinstance(mask, np.ndarray):
                still |= mask
            else:
                moving.append((name, mask))
        intervals.append(Interval(start, stop, still, tuple(moving), grow))
    return intervals
