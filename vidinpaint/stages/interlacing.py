"""Interlaced frames are inpainted as pictures of their first fields; the second fields follow along the motion.

Flow cannot follow a frame that shows two moments, and what is propagated from it has the wrong combs.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

import cv2
import numpy as np

from vidinpaint.core.clip import Clip, PixelFormat
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Box, Window
from vidinpaint.marks.placed import Marks
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.later_field import motion_to_later_field, moved_plane
from vidinpaint.stages.unblend import FAINT
from vidinpaint.video.interlacing.deinterlace import deinterlaced
from vidinpaint.video.interlacing.fields import ALIGNED, around, second_rows
from vidinpaint.video.pixels.colour import samples_under
from vidinpaint.video.thumbnails import thumbnail

MARGIN = 0.5  # of the height of the frame, around a mask, in which motion is estimated; a quarter lost fast pans
SIDE = 288  # pixels of the shorter side at which it is estimated, at most


@dataclass(frozen=True)
class Deinterlace:
    """Makes whole pictures of the first fields of a window; progressive frames are passed on as they are.

    So are crops with a faint mark: each of their fields shows its own background through the mark.
    """

    name: ClassVar[str] = "deinterlace"
    phase: ClassVar[Phase] = "read"

    def __call__(
        self, decoded: Clip, masks: Masks, timeline: Timeline, window: Window, marks: Marks | None = None
    ) -> Clip:
        crops, start, stop = _by_fields(window, marks), window.read_start, window.read_stop
        if timeline.field_delays is None or not crops:
            return decoded
        kept = masks.read(start, stop)
        for crop in {*window.crops} - {*crops}:
            kept = kept.copy()
            kept[:, *crop.slices] = True
        return deinterlaced(decoded, timeline.field_delays[start:stop], kept)


@dataclass(frozen=True)
class Interlace:
    """Gives the frames their second fields back: as they were decoded, and where anything was written, the inpainted
    pictures moved on to their time. It changes the planes that `Composite` has made.
    """

    name: ClassVar[str] = "interlace"
    phase: ClassVar[Phase] = "merge"

    def __call__(
        self, decoded: Clip, timeline: Timeline, written: np.ndarray, window: Window, pictures: Clip,
        marks: Marks | None = None,
    ) -> Clip:  # fmt: skip
        crops = _by_fields(window, marks)
        if timeline.field_delays is None or not crops:
            return pictures
        delays, masks = timeline.field_delays[window.start : window.stop], written[window.owned]
        frames = decoded.cut(window.start, window.stop)

        def patches(t: int) -> list[_Patch]:
            found, mask, delay = [], masks[t], float(delays[t])
            for crop in window.crops:
                if box := bounding_box(mask[crop.slices]):
                    box = around(box.moved(crop.x, crop.y), ALIGNED, mask.shape)
                    new = _moved(pictures, frames, t, mask, box, delay) if crop in crops else _planes(pictures, t, box)
                    found += _patches(new, box, mask, frames.format)
            return found

        combed = np.flatnonzero(delays).tolist()
        for t, of_frame in zip(combed, in_threads(patches, combed)):
            rows = second_rows(delays[t])
            for plane, old in zip(pictures.planes, frames.planes):
                plane[t, rows] = old[t, rows]
            for number, region, samples, where in of_frame:
                np.copyto(pictures.planes[number][t][region][rows], samples[rows], where=where[rows])
        return pictures


class _Patch(NamedTuple):
    """New samples (h, w) for a region of a plane, and bool (h, w): those that are written."""

    plane: int
    region: tuple[slice, slice]
    samples: np.ndarray
    where: np.ndarray


def _by_fields(window: Window, marks: Marks | None) -> list[Box]:
    """The crops in which no faint mark is un-blended."""
    shown = marks.in_frames(window.read_start, window.read_stop) if marks else []
    faint = [mark.box for mark in shown if mark.confidence and mark.opacity <= FAINT]
    return [crop for crop in window.crops if not any(map(crop.overlaps, faint))]


def _patches(planes: Sequence[np.ndarray], box: Box, mask: np.ndarray, format: PixelFormat) -> list[_Patch]:
    """Of the colour planes of a box, for what a mask bool (H, W) marks in it."""
    return [
        _Patch(number, format.slices(number, box), plane.copy(), where)
        for number, (plane, where) in enumerate(zip(planes, samples_under(mask, format, box)))
    ]


def _planes(clip: Clip, t: int, box: Box) -> list[np.ndarray]:
    return [clip.planes[number][t][clip.format.slices(number, box)] for number in range(clip.format.colour_planes)]


def _moved(pictures: Clip, frames: Clip, t: int, mask: np.ndarray, box: Box, delay: float) -> list[np.ndarray]:
    """The colour planes of a box of picture t at the time of the second field of its frame."""
    other = t + 1 if t + 1 < len(pictures) else max(t - 1, 0)
    if other - t == abs(delay):  # film that was telecined: the next picture is of the same moment
        return _planes(pictures, other, box)
    seen, format = around(box, round(MARGIN * len(mask)), mask.shape), frames.format
    own, field = _planes(pictures, t, seen), [_from_rows(one, second_rows(delay)) for one in _planes(frames, t, seen)]
    picture, beside, later = (thumbnail(one, format, SIDE) for one in (own, _planes(pictures, other, seen), field))
    small_mask = cv2.resize(mask[seen.slices] * np.uint8(255), picture.shape[::-1], interpolation=cv2.INTER_AREA) > 0
    flow = motion_to_later_field(picture, beside, abs(delay) * (other - t), later, small_mask)
    return [moved_plane(plane, flow)[format.slices(number, box.within(seen))] for number, plane in enumerate(own)]


def _from_rows(plane: np.ndarray, rows: slice) -> np.ndarray:
    """A plane (h, w) as every second row of it shows it."""
    own = np.zeros_like(plane)
    own[rows] = plane[rows]
    return cv2.filter2D(own, -1, np.array([[0.5], [1], [0.5]]))
