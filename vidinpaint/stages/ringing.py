"""The stages by which no specks of the codec trace the words where text was found and inpainted."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.detection.detection import Detections, draw
from vidinpaint.marks.ringing import BESIDE, OUTSIDE, rim_of, without_ringing
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads
from vidinpaint.video.readers import Reader


class TextRim(NamedTuple):
    """The region bool (h, w) of a box, in the frame t of those that a window reads."""

    t: int
    box: Box
    region: np.ndarray


@dataclass(frozen=True)
class FindTextRims(Settings):
    """The rims of text that was searched for; around masks that were given, nothing is changed."""

    on: bool = setting(True, f"Whether a codec's specks are cleared up to {OUTSIDE} pixels around text that was found.")
    name: ClassVar[str] = "ringing"
    phase: ClassVar[Phase] = "merge"

    def __call__(self, reader: Reader, detections: Detections, mask: np.ndarray, window: Window) -> list[TextRim]:
        lines, info = detections.text_in(window.start, window.stop), reader.info

        def of_frame(index: int) -> list[TextRim]:
            t, shown = index - window.read_start, draw(lines, index, index + 1, *info.shown_size[::-1])[0]
            text = info.turn.inverse()(shown) & mask[t]  # `redo` may have replaced the masks
            return [TextRim(t, box, rim_of(text[box.slices])) for crop in window.crops if (box := _around(text, crop))]

        frames = range(window.start, window.stop) if self.on and lines else ()
        return [rim for rims in in_threads(of_frame, frames) for rim in rims]


def _around(text: np.ndarray, crop: Box) -> Box | None:
    box = bounding_box(text[crop.slices])
    return box and box.expanded(BESIDE, BESIDE, crop.width, crop.height).moved(crop.x, crop.y)


@dataclass(frozen=True)
class ClearRinging:
    """Clears the rims, in luma and chroma apart, as a codec treats them. It changes the planes of `Composite`."""

    name: ClassVar[str] = "clear_ringing"
    phase: ClassVar[Phase] = "merge"

    def __call__(self, mask: np.ndarray, text_rims: Sequence[TextRim], window: Window, joined: Clip) -> Clip:
        def clear(rim: TextRim) -> None:
            frame, beside = joined.frame(rim.t - window.owned.start), ~(rim.region | mask[rim.t, *rim.box.slices])
            for index in range(frame.format.colour_planes):
                codes, pixels = _samples(frame, index, rim.box)
                top = np.float32(2**frame.format.bits - 1)
                if codes.size:
                    cleared = without_ringing(codes / top, rim.region[pixels], beside[pixels])
                    codes[:] = np.rint(cleared * top)

        in_threads(clear, text_rims)
        return joined


def _samples(frame: Clip, plane: int, box: Box) -> tuple[np.ndarray, tuple[slice, slice]]:
    """A view of the samples of a plane in a box, and the box's pixels at which they begin."""
    format = frame.format
    step_y, step_x = (1 << format.chroma_y, 1 << format.chroma_x) if plane else (1, 1)
    top, left = format.plane_shape(plane, box.y, box.x)
    bottom, right = format.plane_shape(plane, box.y + box.height, box.x + box.width)
    return frame.planes[plane][0, top:bottom, left:right], np.s_[-box.y % step_y :: step_y, -box.x % step_x :: step_x]
