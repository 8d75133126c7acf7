"""Interlaced frames are inpainted as pictures of their first fields; the second fields follow along the motion.

Flow cannot follow a frame that shows two moments, and what is propagated from it has the wrong combs.
"""

from dataclasses import dataclass
from typing import ClassVar

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads
from vidinpaint.planning.timeline import Timeline
from vidinpaint.video.interlacing.deinterlace import deinterlaced, second_rows
from vidinpaint.video.pixels.colour import samples_under
from vidinpaint.video.thumbnails import thumbnail

MARGIN = 0.5  # of the height of the frame, around a mask, in which motion is estimated; a quarter lost fast pans
SIDE = 288  # pixels of the shorter side at which it is estimated, at most
ALIGNED = 4  # pixels of the largest blocks of chroma


@dataclass(frozen=True)
class ChooseFields(Settings):
    """Gives the delays between the fields of all frames, see `Timeline`; None if frames are inpainted as they are."""

    on: bool = setting(True, "Whether frames that show the combs of interlacing are inpainted field by field.")
    name: ClassVar[str] = "fields"
    phase: ClassVar[Phase] = "plan"

    def __call__(self, timeline: Timeline) -> np.ndarray | None:
        return timeline.field_delays if self.on else None


@dataclass(frozen=True)
class Deinterlace:
    """Makes whole pictures of the first fields of a window; progressive frames are passed on as they are."""

    name: ClassVar[str] = "deinterlace"
    phase: ClassVar[Phase] = "read"

    def __call__(self, decoded: Clip, object_mask: np.ndarray, field_delays: np.ndarray | None, window: Window) -> Clip:
        if field_delays is None or not window.crops:
            return decoded
        return deinterlaced(decoded, field_delays[window.read_start : window.read_stop], object_mask)


@dataclass(frozen=True)
class Interlace:
    """Gives the frames their second fields back: as they were decoded, and where anything was written, the inpainted
    pictures moved on to their time. It changes the planes that `Composite` has made.
    """

    name: ClassVar[str] = "interlace"
    phase: ClassVar[Phase] = "merge"

    def __call__(
        self, decoded: Clip, field_delays: np.ndarray | None, written: np.ndarray, window: Window, pictures: Clip
    ) -> Clip:
        if field_delays is None or not window.crops:
            return pictures
        delays, masks = field_delays[window.start : window.stop], written[window.owned]
        frames = decoded.cut(window.start, window.stop)

        def second_field(t: int) -> list[np.ndarray]:
            planes = [plane[t].copy() for plane in frames.planes[: frames.format.colour_planes]]
            for box in _boxes(masks[t], window):
                moved = _moved(pictures, t, box, abs(float(delays[t])))
                for number, (plane, new) in enumerate(zip(planes, moved)):
                    where = samples_under(masks[t][box.slices], frames.format, number)
                    np.copyto(plane[_slices(pictures, box, number)], new, where=where)
            return [plane[second_rows(delays[t])].copy() for plane in planes]

        combed = np.flatnonzero(delays).tolist()
        for t, field in zip(combed, in_threads(second_field, combed)):
            for plane, rows in zip(pictures.planes, field):
                plane[t, second_rows(delays[t])] = rows
        return pictures


def _boxes(mask: np.ndarray, window: Window) -> list[Box]:
    """Around what a mask bool (H, W) has in each crop, from whole blocks of chroma on."""
    boxes, margin = [], round(MARGIN * len(mask))
    for crop in window.crops:
        if box := bounding_box(mask[crop.slices]):
            box = box.moved(crop.x, crop.y).expanded(margin, margin, *mask.shape[::-1])
            boxes.append(box.union(Box(box.x - box.x % ALIGNED, box.y - box.y % ALIGNED, 1, 1)))
    return boxes


def _slices(clip: Clip, box: Box, plane: int) -> tuple[slice, slice]:
    top, left = clip.format.plane_shape(plane, box.y, box.x)
    bottom, right = clip.format.plane_shape(plane, box.y + box.height, box.x + box.width)
    return slice(top, bottom), slice(left, right)


def _moved(pictures: Clip, t: int, box: Box, delay: float) -> list[np.ndarray]:
    """The colour planes of a box of picture t as they are so many frames later; the last one goes on as it came."""

    def planes(t: int) -> list[np.ndarray]:
        return [pictures.planes[n][t][_slices(pictures, box, n)] for n in range(pictures.format.colour_planes)]

    other = t + 1 if t + 1 < len(pictures) else t - 1
    if other < 0 or other - t == delay:
        return planes(max(other, 0))
    own, beside = (thumbnail(planes(one), pictures.format, SIDE) for one in (t, other))
    flow = Dis().between(own, beside) * (delay * (t - other))
    return [_warped(plane, flow) for plane in planes(t)]


def _warped(plane: np.ndarray, flow: np.ndarray) -> np.ndarray:
    scale = np.divide(plane.shape, flow.shape[:2], dtype=np.float32)[::-1]
    return warped(np.ascontiguousarray(plane), cv2.resize(flow, plane.shape[::-1]) * scale)
