"""SeeThroughShades: what the shaded box of a subtitle lets through corrects what was inpainted there."""

from dataclasses import dataclass
from functools import reduce
from typing import ClassVar, NamedTuple

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.detection.detection import Detection, Detections, draw
from vidinpaint.detection.footage import sample_frames
from vidinpaint.marks.shaded_boxes.correction import corrected
from vidinpaint.marks.shaded_boxes.fit import Blend, fit_shade
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads
from vidinpaint.stages.inpaint import LINES, QUICK_LINES
from vidinpaint.stages.uses_inpainters import image_synthesis
from vidinpaint.video.info import VideoInfo
from vidinpaint.video.pixels.colour import rgb_from_planes
from vidinpaint.video.readers import Reader

FILLED = 0.75  # of the rectangle around it, by the mask of a line that may have a shaded box
FRAMES, MARGIN = 16, 8  # to which a shade is fitted; pixels around boxes that are seen with them
LETTERS, FADED = 0.95, 0.04  # quantile of a box that is the brightness of its letters; by which it differs in a fade


class _Shaded(NamedTuple):
    """A shade with its `MARGIN` in a box of the crop, and the frames of the canvas in which it is whole."""

    box: Box
    shade: Blend
    frames: list[int]


@dataclass(frozen=True)
class SeeThroughShades(Settings):
    """Corrects the inpainted boxes of subtitles by what they let through; not where a window is inpainted in blocks."""

    on: bool = setting(True, "Whether what shows through the dark box of a subtitle that was found is kept.")
    name: ClassVar[str] = "shaded_boxes"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "exposed"

    def __call__(
        self, reader: Reader, detections: Detections, clip: Clip, crop: Box, window: Window, exposed: Canvas
    ) -> Canvas:
        found = detections.text_in(window.start, window.stop)
        lines = [one for one in found if not one.path and one.mask.mean() >= FILLED]
        if not (self.on and lines and exposed.block == 1):
            return exposed
        owned = clip.cut(window.start, window.stop)
        fits = in_threads(lambda line: _shaded(line, found, reader.info, owned, crop, exposed), lines)
        boxes = list(filter(None, fits))
        frames = sorted({t for one in boxes for t in one.frames})
        in_threads(lambda t: _correct(t, [one for one in boxes if t in one.frames], owned, crop, exposed), frames)
        return exposed


def _shaded(
    line: Detection, found: list[Detection], info: VideoInfo, owned: Clip, crop: Box, canvas: Canvas
) -> _Shaded | None:
    times = np.arange(max(line.start, owned.first), min(line.stop, owned.first + len(owned))) - owned.first
    mask, others = (
        info.turn.inverse()(draw(some, line.middle, line.middle + 1, *info.shown_size[::-1])[0])[crop.slices]
        for some in ([line], [one for one in found if one is not line])
    )
    if not (box := bounding_box(mask)):
        return None
    box = box.expanded(MARGIN, MARGIN, crop.width, crop.height)
    mask, others = mask[box.slices], others[box.slices]
    times = times[canvas.source[times, *box.slices][:, mask].all(1)]  # `redo` may have replaced the masks
    if not len(times):
        return None

    def observed(t: int) -> np.ndarray:
        return np.asarray(rgb_from_planes(owned.frame(t), box.moved(crop.x, crop.y))[0])

    letters = np.array([np.quantile(observed(t)[mask, 1], LETTERS) for t in times.tolist()])
    whole = times[np.abs(letters - np.quantile(letters, 0.5, method="higher")) < FADED]
    some = whole[sample_frames(0, len(whole), FRAMES)]
    shade = fit_shade(np.stack([observed(t) for t in some.tolist()]), canvas.pixels[some, *box.slices], mask, others)
    return shade and _Shaded(box, shade, whole.tolist())


def _correct(t: int, boxes: list[_Shaded], owned: Clip, crop: Box, canvas: Canvas) -> None:
    around = reduce(Box.union, (one.box for one in boxes))
    observed = rgb_from_planes(owned.frame(t), around.moved(crop.x, crop.y))[0]
    behind, gain = np.zeros_like(observed), np.zeros(observed.shape[:2], np.float32)
    for box, shade, _ in boxes:
        own = box.within(around).slices
        picture, shown = shade.undone(observed[own])
        behind[own][shown], gain[own][shown] = picture[shown], shade.gain
    pixels, source = canvas.pixels[t][around.slices], canvas.source[t][around.slices]
    along_lines = image_synthesis(LINES, {LINES: QUICK_LINES}, 1.0)
    pixels[:], weight = corrected(pixels, behind, gain, source.astype(bool), along_lines)
    source[weight > 0.5] = Source.UNBLENDED
