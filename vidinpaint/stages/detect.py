"""Detect: lets the masks that look at the clip search it, once."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import chain
from typing import ClassVar

from vidinpaint.core.graph import Phase
from vidinpaint.core.progress import Progress, estimated_task
from vidinpaint.detection.detection import Detection, Detections
from vidinpaint.detection.footage import Footage, sample_frames
from vidinpaint.detection.text.clocks import with_whole_clock
from vidinpaint.masks.layers import source_of
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.masks.timing import frames_between
from vidinpaint.planning.timeline import Timeline
from vidinpaint.video.files.reader import FileReader
from vidinpaint.video.footage import open_footage
from vidinpaint.video.kept_frames import room_for_frames
from vidinpaint.video.readers import Reader


@dataclass(frozen=True)
class Detect:
    """Searches the clip for what masks such as `text` and `mark` name."""

    name: ClassVar[str] = "detect"
    phase: ClassVar[Phase] = "plan"

    def __call__(
        self, reader: Reader, mask_specs: Sequence[MaskSpec], timeline: Timeline, progress: Progress
    ) -> Detections:
        sources = [source_of(spec) for spec in mask_specs]
        if not any(isinstance(source, DetectingSource) for source in sources):
            return Detections((None,) * len(sources))
        zero = reader.locate(timeline.pts).zero
        times = [frames_between(spec.start, spec.stop, timeline.pts, timeline.time_base, zero) for spec in mask_specs]
        of_marks = (sample_frames(*own).tolist() for spec, own in zip(mask_specs, times) if spec.kind == "mark")
        with reader.reopen() as own_reader:
            footage = open_footage(own_reader, timeline.pts, timeline.shots, chain.from_iterable(of_marks))
            found: list[tuple[Detection, ...] | None] = [None] * len(sources)
            for index in sorted(range(len(sources)), key=lambda one: mask_specs[one].kind == "text"):  # after marks
                spec, source, (start, stop) = mask_specs[index], sources[index], times[index]
                if not isinstance(source, DetectingSource):
                    continue
                with estimated_task(progress, f"find {spec.kind}", stop - start) as advance:
                    _keep_if_small(own_reader, timeline, start, stop)
                    known = Detections(tuple(found)).all
                    found[index] = _search(source, replace(footage, progress=advance), start, stop, known)
        return Detections(tuple(found))


def _keep_if_small(reader: Reader, timeline: Timeline, start: int, stop: int) -> None:
    """Have the reader of a file hold these frames: a search would decode them several times."""
    if isinstance(reader, FileReader) and 0 < stop - start <= room_for_frames(reader.info):
        reader.read(timeline.pts, start, stop)


def _search(
    source: DetectingSource, footage: Footage, start: int, stop: int, known: list[Detection]
) -> tuple[Detection, ...]:
    """What a source finds in the frames start:stop, by their numbers in the whole footage."""
    if start >= stop:
        return ()
    resting = (one for one in known if not one.path and one.start < stop and start < one.stop)
    there = (replace(one, start=max(one.start, start) - start, stop=min(one.stop, stop) - start) for one in resting)
    part = replace(footage.cut(start, stop), known=tuple(there))
    return tuple(with_whole_clock(one, part).later(start) for one in source.detect(part))
