"""`detect`: searches a clip, and writes the masks that were found, their list and a contact sheet."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np

from vidinpaint.core.errors import MaskError, SettingError
from vidinpaint.core.progress import Progress, SilentProgress, estimated_task
from vidinpaint.core.report import write_text
from vidinpaint.core.times import parse_rate
from vidinpaint.detection.detection import Detection, Detections, draw
from vidinpaint.detection.text.reading import read_lines
from vidinpaint.marks.placed import Marks
from vidinpaint.masks.layers import source_of
from vidinpaint.masks.sources.interface import CHUNK, DetectingSource
from vidinpaint.masks.sources.track import Track
from vidinpaint.masks.specs import MaskSpec, as_source, parse_mask
from vidinpaint.planning.timeline import Timeline
from vidinpaint.reporting.contact_sheet import Tile, contact_sheet
from vidinpaint.reporting.detected import detection_lines, detection_list, detection_tiles
from vidinpaint.stages.detect import Detect
from vidinpaint.stages.marks import EstimateMarks
from vidinpaint.stages.mask import OpenMasks
from vidinpaint.stages.scan import Scan
from vidinpaint.video.atomic_output import atomic_output, check_output
from vidinpaint.video.containers.muxing_errors import output_errors
from vidinpaint.video.footage import open_footage
from vidinpaint.video.mask_writer import MASK_SUFFIXES, write_mask_folder, write_mask_video
from vidinpaint.video.readers import Reader, open_reader

JPEG_QUALITY = 92


@dataclass(frozen=True)
class Found:
    """What a search has found.

    detections  in the order in which they appear
    lines       one line of text for each
    notes       what else users should know of the search, one line each
    """

    detections: list[Detection]
    lines: list[str]
    notes: list[str]


def search(
    clip: str | Path,
    output: str | Path | None,
    specs: Sequence[MaskSpec],
    start: Fraction | float | None,
    end: Fraction | float | None,
    rate: Fraction | float,
    overwrite: bool,
    strict: bool,
    progress: Progress | None,
) -> Found:
    """Let masks that search the clip do so; see `vidinpaint.api.detect` and `vidinpaint.api.track`."""
    progress = progress or SilentProgress()
    first, last = (None if time is None else Fraction(str(time)) for time in (start, end))
    masks = Path(output) if output else None
    try:
        with open_reader(clip, first, last, parse_rate(Fraction(str(rate))), strict) as reader:
            if masks:
                _check_place(masks, reader, overwrite)
            timeline = Scan()(reader, progress)
            footage = open_footage(reader, timeline.pts, timeline.shots)
            detections = Detect()(reader, specs, timeline, progress)
            with estimated_task(progress, "read text", len(timeline)) as advance:
                found = read_lines(replace(footage, progress=advance), detections.all)
            if masks:
                progress.begin("write masks", len(timeline))
                _write(masks, reader, timeline, found, progress)
                marks = _estimated_marks(reader, specs, timeline, detections, progress)
                _write_sheet(_beside(masks)[1], detection_tiles(found, footage.rgb, marks, reader.info))
            return Found(found, detection_lines(found, _shown_times(reader, timeline)), _caveats(specs))
    finally:
        progress.end()


def detecting_specs(what: str) -> list[MaskSpec]:
    """The masks of text such as `text,mark` or `text:lower@3-12`. Raises MaskError for one that does not search."""
    names = what.split(",") if ":" not in what else [what]
    specs = [parse_mask(as_source(name.strip())) for name in names]
    for name, spec in zip(names, specs):
        if not isinstance(spec.source, DetectingSource):
            source_of(spec)
            raise MaskError("a mask that searches the clip, such as text or mark", repr(name), "Name one of these.")
    return specs


def tracking_specs(objects: Sequence[str], tracker: str) -> list[MaskSpec]:
    """The masks that follow objects; both are given as for `vidinpaint.api.track`. Raises MaskError for none."""
    if not objects:
        raise MaskError("a box or a mask of what is to be tracked", "none", "Give one, such as 90,40,60,120@2.5.")
    return [MaskSpec(Track(keys=one, tracker=tracker)) for one in objects]


def _caveats(specs: Sequence[MaskSpec]) -> list[str]:
    return [line for spec in specs if isinstance(spec.source, DetectingSource) for line in spec.source.caveats()]


def _check_place(masks: Path, reader: Reader, overwrite: bool) -> None:
    suffix = masks.suffix.lower()
    if suffix and suffix not in MASK_SUFFIXES:
        remedy = f"Use {', '.join(MASK_SUFFIXES)}, or a name without a suffix for a folder of images."
        raise SettingError("a file for FFV1, or a folder", repr(masks.name), remedy)
    for path in (masks, *_beside(masks)):
        check_output(path, reader.info.path, overwrite)


def _beside(masks: Path) -> tuple[Path, Path]:
    """The list and the contact sheet, which lie beside the masks, so that a folder of masks holds nothing else."""
    base = masks.with_suffix("")
    return base.with_name(f"{base.name}.json"), base.with_name(f"{base.name}.jpg")


def _write(masks: Path, reader: Reader, timeline: Timeline, found: list[Detection], progress: Progress) -> None:
    width, height = reader.info.shown_size

    def drawn() -> Iterator[np.ndarray]:
        for start in range(0, len(timeline), CHUNK):
            stop = min(start + CHUNK, len(timeline))
            yield from draw(found, start, stop, height, width)
            progress.advance(stop - start)

    with atomic_output(masks) as temporary:
        if masks.suffix:
            write_mask_video(temporary, drawn(), timeline.pts, timeline.time_base)
        else:
            temporary.mkdir()
            write_mask_folder(temporary, drawn(), _frame_names(reader, timeline))
    values = detection_list(found, _shown_times(reader, timeline), width, height)
    write_text(_beside(masks)[0], json.dumps(values, indent=1, ensure_ascii=False) + "\n")


def _estimated_marks(
    reader: Reader, specs: Sequence[MaskSpec], timeline: Timeline, detections: Detections, progress: Progress
) -> Marks:
    """The marks among the detections, as the pipeline watermark_removal estimates them."""
    if not any(one.kind == "mark" for one in detections.all):
        return Marks()
    masks = OpenMasks()(reader, specs, timeline, detections)
    return EstimateMarks()(reader, masks, detections, timeline, progress)


def _write_sheet(sheet_file: Path, tiles: list[Tile]) -> None:
    if tiles:
        sheet = cv2.cvtColor(contact_sheet(tiles), cv2.COLOR_RGB2BGR)
        with output_errors(sheet_file):
            sheet_file.write_bytes(cv2.imencode(".jpg", sheet, [cv2.IMWRITE_JPEG_QUALITY, JPEG_QUALITY])[1].tobytes())


def _frame_names(reader: Reader, timeline: Timeline) -> list[str]:
    """Names of the mask of each frame: that of the frame's own file, or its number."""
    files: list[Path] = getattr(reader, "files", [])
    if files:
        return [files[stamp].stem for stamp in timeline.pts.tolist()]
    return [f"{number:05d}" for number in range(len(timeline))]


def _shown_times(reader: Reader, timeline: Timeline) -> list[Fraction]:
    """Seconds at which a player shows each frame, and at which the last one ends."""
    zero, pts = reader.locate(timeline.pts).zero, timeline.pts.tolist()
    last = pts[-1] - pts[-2] if len(pts) > 1 else 1 / (reader.info.rate * timeline.time_base)
    return [(stamp - zero) * timeline.time_base for stamp in [*pts, pts[-1] + last]]
