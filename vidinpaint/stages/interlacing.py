"""Interlaced frames are inpainted as pictures of their first fields; the second fields follow along the motion.

Flow cannot follow a frame that shows two moments, and what is propagated from it has the wrong combs.
"""

from dataclasses import dataclass
from typing import ClassVar, NamedTuple

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Box, Window
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.later_field import motion_to_later_field, moved_plane
from vidinpaint.video.interlacing.deinterlace import deinterlaced
from vidinpaint.video.interlacing.fields import ALIGNED, around, second_rows
from vidinpaint.video.pixels.colour import samples_under
from vidinpaint.video.thumbnails import thumbnail

MARGIN = 0.5  # of the height of the frame, around a mask, in which motion is estimated; a quarter lost fast pans
SIDE = 288  # pixels of the shorter side at which it is estimated, at most


@dataclass(frozen=True)
class Deinterlace:
    """Makes whole pictures of the first fields of a window; progressive frames are passed on as they are."""

    name: ClassVar[str] = "deinterlace"
    phase: ClassVar[Phase] = "read"

    def __call__(self, decoded: Clip, object_mask: np.ndarray, timeline: Timeline, window: Window) -> Clip:
        if timeline.field_delays is None or not window.crops:
            return decoded
        return deinterlaced(decoded, timeline.field_delays[window.read_start : window.read_stop], object_mask)


@dataclass(frozen=True)
class Interlace:
    """Gives the frames their second fields back: as they were decoded, and where anything was written, the inpainted
    pictures moved on to their time. It changes the planes that `Composite` has made.
    """

    name: ClassVar[str] = "interlace"
    phase: ClassVar[Phase] = "merge"

    def __call__(self, decoded: Clip, timeline: Timeline, written: np.ndarray, window: Window, pictures: Clip) -> Clip:
        if timeline.field_delays is None or not window.crops:
            return pictures
        delays, masks = timeline.field_delays[window.start : window.stop], written[window.owned]
        frames = decoded.cut(window.start, window.stop)

        def patches(t: int) -> list[_Patch]:
            boxes = ((bounding_box(masks[t][crop.slices]), crop) for crop in window.crops)
            masked = [box.moved(crop.x, crop.y) for box, crop in boxes if box]
            return [one for box in masked for one in _patches(pictures, frames, t, masks[t], box, float(delays[t]))]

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


def _patches(pictures: Clip, frames: Clip, t: int, mask: np.ndarray, box: Box, delay: float) -> list[_Patch]:
    """What the second field of frame t gets under a mask bool (H, W) that fills the box."""
    format, near = frames.format, around(box, ALIGNED, mask.shape)
    seen = around(near, round(MARGIN * len(mask)), mask.shape)
    moved, inside = _moved(pictures, frames, t, mask, seen, delay), near.within(seen)
    return [
        _Patch(number, format.slices(number, near), plane[format.slices(number, inside)].copy(), where)
        for number, (plane, where) in enumerate(zip(moved, samples_under(mask, format, near)))
    ]


def _moved(pictures: Clip, frames: Clip, t: int, mask: np.ndarray, box: Box, delay: float) -> list[np.ndarray]:
    """The colour planes of a box of picture t at the time of the second field of its frame."""

    def planes(clip: Clip, t: int) -> list[np.ndarray]:
        return [clip.planes[number][t][clip.format.slices(number, box)] for number in range(clip.format.colour_planes)]

    other = t + 1 if t + 1 < len(pictures) else max(t - 1, 0)
    if other - t == abs(delay):  # film that was telecined: the next picture is of the same moment
        return planes(pictures, other)
    field = [_from_rows(plane, second_rows(delay)) for plane in planes(frames, t)]
    picture, beside, later = (
        thumbnail(one, frames.format, SIDE) for one in (planes(pictures, t), planes(pictures, other), field)
    )
    small_mask = cv2.resize(mask[box.slices] * np.uint8(255), picture.shape[::-1], interpolation=cv2.INTER_AREA) > 0
    flow = motion_to_later_field(picture, beside, abs(delay) * (other - t), later, small_mask)
    return [moved_plane(plane, flow) for plane in planes(pictures, t)]


def _from_rows(plane: np.ndarray, rows: slice) -> np.ndarray:
    """A plane (h, w) as every second row of it shows it."""
    own = np.zeros_like(plane)
    own[rows] = plane[rows]
    return cv2.filter2D(own, -1, np.array([[0.5], [1], [0.5]]))
