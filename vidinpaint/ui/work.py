"""The long work of the page, as functions that a `Job` runs: follow, find, write masks, remove."""

import shutil
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from pathlib import Path
from typing import Any

import cv2
import numpy as np

from vidinpaint import api
from vidinpaint.core.errors import MaskError
from vidinpaint.core.progress import Progress
from vidinpaint.core.report import Report
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.execution.redo.redo import redo
from vidinpaint.ui.proxies import small_frame
from vidinpaint.ui.selection import Selection, selected_mask
from vidinpaint.video.atomic_output import atomic_output
from vidinpaint.video.containers.muxing_errors import output_errors
from vidinpaint.video.mask_writer import write_mask_folder
from vidinpaint.video.readers import open_reader

PREVIEW_LONGEST = 480  # pixels


@dataclass(frozen=True)
class Masks:
    """The masks of a selection, as they are written to `path`.

    path            a folder with one image a frame, or one .png image if all items are areas
    selection       what is marked
    frames          those of the clip for which masks are written
    height, width   of the clip in pixels, as players show it
    widen_objects   as in `selected_mask`
    """

    path: Path
    selection: Selection
    frames: range
    height: int
    width: int
    widen_objects: bool

    def write(self, progress: Progress) -> None:
        """Write them; what is there is replaced. Raises MaskError if nothing is marked."""
        with output_errors(self.path), atomic_output(self.path) as temporary:
            if self.path.suffix:
                self._write_image(temporary)
            else:
                temporary.mkdir()
                self._write_frames(temporary, progress)

    def _write_image(self, path: Path) -> None:
        mask = self._mask(self.frames.start)
        path.write_bytes(cv2.imencode(".png", mask.astype(np.uint8) * 255)[1].tobytes())

    def _write_frames(self, folder: Path, progress: Progress) -> None:
        progress.begin("write masks", len(self.frames))
        anything = False
        for frame in self.frames:
            mask = self._mask(frame)
            anything = anything or bool(mask.any())
            write_mask_folder(folder, [mask], [f"{frame:05d}"])
            progress.advance(1)
        require_marked(anything, self)

    def small_mask(self, frame: int, size: tuple[int, int]) -> np.ndarray:
        """bool (h, w) of one frame; size: w, h."""
        scaled = cv2.resize(self._mask(frame).astype(np.float32), size, interpolation=cv2.INTER_AREA)
        return np.asarray(scaled > 0)

    def _mask(self, frame: int) -> np.ndarray:
        return selected_mask(self.selection, frame, self.height, self.width, self.widen_objects)


def require_marked(is_marked: bool, masks: Masks) -> None:
    """Raise MaskError if nothing is marked in the frames of the masks."""
    if not is_marked:
        actual = f"nothing in the frames {masks.frames[0]} to {masks.frames[-1]}"
        raise MaskError("something that is marked", actual, "Go to a frame in which it can be seen.")


@dataclass(frozen=True)
class Removal:
    """One run of `vidinpaint.inpaint`, or of `vidinpaint.redo`.

    masks     one or two, see `objects_apart`
    plates    clean plates: where they are, and where they are kept beside the output
    options   its other arguments by name
    span      the frames to make again, such as "40-90"; empty for a whole result
    """

    clip: Path
    masks: Sequence[Masks]
    output: Path
    plates: Mapping[Path, Path] = field(default_factory=dict)
    options: Mapping[str, Any] = field(default_factory=dict)
    span: str = ""


def write_inputs(removal: Removal, progress: Progress) -> None:
    """Write the masks and the clean plates, which the command line that the page shows names."""
    for masks in removal.masks:
        masks.write(progress)
    for source, place in removal.plates.items():
        with output_errors(place), atomic_output(place) as temporary:
            shutil.copyfile(source, temporary)


def remove(removal: Removal, progress: Progress) -> Report:
    """Write the masks, and the clip without what they mark."""
    write_inputs(removal, progress)
    masks = [str(one.path) for one in removal.masks]
    if removal.span:
        return redo(removal.output, removal.span, masks, progress=progress, **dict(removal.options))
    return api.inpaint(removal.clip, masks, removal.output, progress=progress, **dict(removal.options))


def preview(clip: Path, masks: Sequence[Masks], folder: Path, options: Mapping[str, Any], progress: Progress) -> None:
    """Write the frames of the masks without what they mark, in a small size, as images in a folder."""
    with open_reader(clip, strict=False) as reader:
        stamps = reader.stamps()
        frames = np.stack([small_frame(reader, stamps, t, PREVIEW_LONGEST) for t in masks[0].frames])
    size = frames.shape[2], frames.shape[1]
    marked = [np.stack([one.small_mask(frame, size) for frame in one.frames]) for one in masks]
    require_marked(bool(np.any(marked)), masks[0])
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    for number, frame in enumerate(api.inpaint(frames, marked, progress=progress, **dict(options))):
        image = np.ascontiguousarray(frame[..., ::-1])
        (folder / f"{number:05d}.png").write_bytes(cv2.imencode(".png", image)[1].tobytes())


def follow(
    clip: Path, box: Box | None, time: Fraction, corrected: Mapping[Fraction, np.ndarray], folder: Path,
    progress: Progress,
) -> list[Detection]:  # fmt: skip
    """Where an object is, from a box around it at a time, and from masks of it at others. folder: for these masks."""
    keys = [f"{box.x},{box.y},{box.width},{box.height}@{seconds(time)}"] if box and time not in corrected else []
    for number, (moment, mask) in enumerate(corrected.items()):
        path = folder / f"corrected_{number}.png"
        path.write_bytes(cv2.imencode(".png", mask.astype(np.uint8) * 255)[1].tobytes())
        keys.append(f"{path}@{seconds(moment)}")
    return api.track(clip, "+".join(keys), progress=progress).detections


def find(clip: Path, what: str, progress: Progress) -> list[Detection]:
    """What a search for "text" or "mark" finds."""
    return api.detect(clip, what=what, progress=progress).detections


def seconds(time: Fraction) -> str:
    """A time with as many digits as a frame needs to be found again."""
    return f"{float(time):.4f}".rstrip("0").rstrip(".")
