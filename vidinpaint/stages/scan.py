"""Scan: reads the frames of the clip once, at low resolution."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import ClassVar

import numpy as np

from vidinpaint.core.closed_groups import ClosedGroups
from vidinpaint.core.graph import Phase
from vidinpaint.core.progress import Progress
from vidinpaint.core.ranges import Range, merged
from vidinpaint.core.settings import Settings, setting
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.masks.timing import frames_between
from vidinpaint.numerics.threads import made_ahead
from vidinpaint.planning.black_bars import BlackBars
from vidinpaint.planning.dividers import Dividers
from vidinpaint.planning.field_delays import FieldDelays
from vidinpaint.planning.inset_picture import InsetPicture
from vidinpaint.planning.timeline import Timeline, joined, make_timeline
from vidinpaint.video.files.reader import FileReader
from vidinpaint.video.readers import Reader, ScannedFrame
from vidinpaint.video.thumbnails import thumbnail

_SURROUNDINGS = Fraction(5)  # seconds before and behind a mask from which its background may be taken
_AHEAD = 64  # frames that are decoded while others are compared; only small pictures of them are kept


@dataclass(frozen=True)
class Scan:
    """Reads frames once, at low resolution, for time stamps and shots."""

    name: ClassVar[str] = "scan"
    phase: ClassVar[Phase] = "plan"

    def __call__(
        self,
        reader: Reader,
        progress: Progress,
        mask_specs: Sequence[MaskSpec] = (),
        closed_groups: ClosedGroups | None = None,
    ) -> Timeline:
        """With closed groups, of which those without a mask are kept: only the frames around the masks' times."""
        bars, inset = BlackBars(), InsetPicture()

        def timeline(frames: Iterator[ScannedFrame]) -> Timeline:
            fields, dividers = self._field_delays(), Dividers()

            def watched() -> Iterator[tuple[int, np.ndarray]]:
                for scanned in made_ahead(frames, _AHEAD):
                    progress.advance(1)
                    bars.watch(scanned.pts, scanned.grey)
                    inset.watch(scanned.pts, scanned.grey)
                    dividers.watch(scanned.rows, scanned.columns)
                    if fields:
                        fields.watch(scanned.columns)
                    yield scanned.pts, scanned.grey

            made = make_timeline(watched(), reader.info.time_base)
            delays = fields.of(made.shots) if fields else None
            return replace(made, field_delays=delays, split_screens=dividers.of(made.shots))

        def with_picture(timeline: Timeline) -> Timeline:
            def luma(pts: int) -> np.ndarray:
                frame = int(np.searchsorted(timeline.pts, pts))
                clip = reader.read(timeline.pts, frame, frame + 1)
                return thumbnail([plane[0] for plane in clip.planes], clip.format, min(clip.width, clip.height))

            return replace(timeline, picture=bars.picture(luma) or inset.picture(luma))

        if closed_groups and isinstance(reader, FileReader) and not reader.strict:
            pts = closed_groups.pts
            parts = _around_masks(mask_specs, closed_groups, reader)
            if sum(stop - start for start, stop in parts) < len(pts):
                progress.begin("scan", sum(stop - start for start, stop in parts))
                timelines = [timeline(reader.scan_part(int(pts[start]), int(pts[stop - 1]))) for start, stop in parts]
                if all(np.array_equal(one.pts, pts[slice(*part)]) for one, part in zip(timelines, parts)):
                    return with_picture(joined(timelines, parts, pts, reader.info.time_base))
        progress.begin("scan", _expected_frames(reader))
        return with_picture(timeline(reader.scan(keep=True) if isinstance(reader, FileReader) else reader.scan()))

    def _field_delays(self) -> FieldDelays | None:
        return None


@dataclass(frozen=True)
class ScanWithFields(Scan, Settings):
    """Reads frames once, at low resolution, for time stamps, shots and the combs of interlacing."""

    fields: bool = setting(True, "Whether frames that show the combs of interlacing are inpainted field by field.")

    def _field_delays(self) -> FieldDelays | None:
        return FieldDelays() if self.fields else None


def _expected_frames(reader: Reader) -> int | None:
    """How many a scan will find, unless the source is damaged."""
    stamps = reader.stamps()
    if not len(stamps):
        return None
    zero, base = reader.locate(stamps).zero, reader.info.time_base
    start, stop = frames_between(reader.start or Fraction(0), reader.end, stamps, base, zero)
    return stop - start


def _around_masks(specs: Sequence[MaskSpec], groups: ClosedGroups, reader: FileReader) -> tuple[Range, ...]:
    """The frames of all groups in which masks may mark something, and of their surroundings."""
    base, zero = reader.info.time_base, reader.locate(groups.pts).zero
    parts = []
    for spec in specs:
        marked = frames_between(spec.start, spec.stop, groups.pts, base, zero)
        if marked[0] < marked[1]:
            begin, end = max(Fraction(0), spec.start - _SURROUNDINGS), spec.stop and spec.stop + _SURROUNDINGS
            parts += [groups.around(*marked), frames_between(begin, end, groups.pts, base, zero)]
    return merged(parts)
