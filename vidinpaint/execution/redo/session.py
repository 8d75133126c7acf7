"""`RedoSession`: computes a span of a finished result again, and puts it in the place of the old frames."""

from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import partial
from time import perf_counter
from typing import Any

import numpy as np

from vidinpaint.core.errors import ClipError, SettingError
from vidinpaint.core.graph import CHECKED, MARKS, MASKS, PLAN, SEGMENT
from vidinpaint.core.phrases import quoted
from vidinpaint.core.progress import Progress
from vidinpaint.core.ranges import Range, between, divided
from vidinpaint.core.report import Report
from vidinpaint.core.window import Plan, Window
from vidinpaint.execution.checkpoints.fingerprint import content_of
from vidinpaint.execution.checkpoints.segment_store import DiskStore, MemoryStore, sha256_of
from vidinpaint.execution.checkpoints.window_record import WindowRecord
from vidinpaint.execution.jobs.finished_window import record_of
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.kept_alignments import use_alignments
from vidinpaint.execution.jobs.kept_masks import keep_masks, open_kept_masks
from vidinpaint.execution.jobs.kept_result import KeptResult
from vidinpaint.execution.jobs.layer_output import LayerOutput
from vidinpaint.execution.jobs.report_assembly import assemble_report
from vidinpaint.execution.redo.new_windows import windows_of_span
from vidinpaint.execution.redo.old_result import OldResult, replacement
from vidinpaint.execution.redo.other_records import records_beside
from vidinpaint.execution.redo.span_masks import FIT, planned, with_masks
from vidinpaint.execution.redo.surroundings import look_around, times_of
from vidinpaint.execution.runners.stage_watch import WindowFacts
from vidinpaint.execution.runners.threads import run_threads
from vidinpaint.execution.runners.window_run import WindowRun
from vidinpaint.execution.storage.inputs import local_copy
from vidinpaint.execution.storage.places import stamp
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.growing import grown
from vidinpaint.video.files.encoding import Encoding
from vidinpaint.video.readers import Reader, open_reader


@dataclass(frozen=True)
class Change:
    """What is made again, and how.

    span   as `parse_span` reads it
    job    the clip and the output, the new settings, and in `masks` those that hold in the span, or none: the old ones
    grow   pixels, or AUTO, by which the old masks are widened
    """

    span: str
    job: Job
    grow: int = 0


class RedoSession:
    """May be used once. The old result stays valid until `run` has replaced it.

    kept   what is known of the first run; None: what is needed of it is found out again
    store  where that is kept
    """

    def __init__(self, kept: KeptResult | None, store: DiskStore, change: Change, progress: Progress) -> None:
        self._kept, self._store, self._change, self._progress = kept, store, change, progress
        self._begun, self._started = perf_counter(), datetime.now(UTC)
        self._graph = change.job.graph()
        self._records: dict[int, WindowRecord] = {}

    def run(self) -> Report:
        """Make the span again, replace the output, and keep what is known of the new result for the next time."""
        job = self._change.job
        source = self._source()
        encoding = self._graph[SEGMENT]
        assert isinstance(encoding, Encoding)
        with replacement(job.output) as new, ExitStack() as stack:
            old = stack.enter_context(OldResult.open(job.output, new, encoding))
            reader = stack.enter_context(open_reader(local_copy(job.clip), job.start, job.end, job.rate, job.strict))
            span = old.span(self._change.span)
            pts = self._kept.plan.pts if self._kept else times_of(reader)
            old.check_source(job.clip, reader, pts, span[0])
            values, notes = self._values(reader, pts, span)
            values[PLAN] = replace(values[PLAN], shots=self._shots(values, span))
            windows = [*windows_of_span(self._graph, reader, values[MASKS], values, *span)]
            values[PLAN] = self._join(values[PLAN], windows, span)
            layer = None
            if job.layer:
                layer = LayerOutput(job.layer, self._graph, reader, MemoryStore(), "")
                stack.callback(layer.close)
            run = self._compute(reader, old, values, layer)
            encoded = old.writer.complete_groups()
            notes = [_note(span, encoded), *notes, *old.writer.finish()]
            report = self._report(run, reader, notes, source, sha256_of(new))
            if layer:
                computed = tuple(run.windows)
                others = between([(one.start, one.stop) for one in computed], len(run.plan))
                layer.write(replace(run.plan, windows=computed, copied=others), span)
                layer.publish()
        if self._kept:
            self._keep(replace(self._kept, output_sha256=report.output_sha256), values, span)
        return report

    def _source(self) -> str:
        """The SHA-256 of the clip. Raises ClipError if it is not the one that the result was made from."""
        clip, known = self._change.job.clip, self._kept.source if self._kept else {"stamp": "", "sha256": ""}
        if stamp(clip)[1] == known["stamp"]:
            return known["sha256"]
        found = content_of(local_copy(clip))
        if self._kept and found != known["sha256"]:
            remedy = "Restore it, or inpaint the whole clip again."
            raise ClipError(
                "the clip that the result was made from", f"{quoted(clip)}, which has changed since", remedy
            )
        return found

    def _values(self, reader: Reader, pts: np.ndarray, span: Range) -> tuple[dict[str, Any], list[str]]:
        """The values of the plan phase with the masks of the new result, and notes about these."""
        if self._kept:
            self._kept = self._with_surroundings(self._kept, reader, span)
            return self._kept_values(self._kept, reader, span)
        specs = self._change.job.mask_specs()
        around = look_around(span, pts, specs, self._graph, reader, self._progress)
        shots = around[PLAN].shots
        values = with_masks((shots[0][0], shots[-1][1]), specs, self._graph, reader, around, self._progress)
        return values, values[MASKS].notes

    def _with_surroundings(self, kept: KeptResult, reader: Reader, span: Range) -> KeptResult:
        """What is known, with the timeline around the span if the first run has copied it without a look at it."""
        seen = sum(max(0, min(last, span[1]) - max(first, span[0])) for first, last in kept.plan.shots)
        if seen == span[1] - span[0]:
            return kept
        specs = self._change.job.mask_specs()
        around = look_around(span, kept.plan.pts, specs, self._graph, reader, self._progress)
        around[PLAN] = replace(kept.plan, shots=around[PLAN].shots)
        return replace(kept, values={**kept.values, **around}, alignments=())  # these are of other shots

    def _kept_values(self, kept: KeptResult, reader: Reader, span: Range) -> tuple[dict[str, Any], list[str]]:
        job, graph, notes = self._change.job, self._graph, list(kept.notes)
        size = len(kept.plan), reader.info.height, reader.info.width
        old = others = open_kept_masks(self._store.folder, kept.masks, *size)
        if job.masks and MARKS in graph.stages:
            actual = f"{job.pipeline!r}, which un-blends marks"
            remedy = "Inpaint the whole clip again, with a time range behind the mask."
            raise SettingError("a pipeline that only inpaints, for other masks in a span", actual, remedy)
        values = dict(kept.values)
        if job.masks:
            new = with_masks(span, job.mask_specs(), graph, reader, values, self._progress)
            others = new[MASKS]
            if FIT in values:  # the old masks hold around the span
                values[FIT] = replace(MaskFit.of([values[FIT], new[FIT]]), groups=())
            notes = [*others.notes, *notes]
        elif grow := self._change.grow:
            others = old.edited((), lambda start, stop, masks: grown(masks, grow))
        names = graph.names("plan")
        up_to_masks = names[: names.index(MASKS) + 1]  # these lead to the masks, and need not be made again
        values = {**dict.fromkeys(up_to_masks, old.replaced(*span, others)), **values}
        return planned(graph, reader, values, (), self._progress), notes

    def _shots(self, values: Mapping[str, Any], span: Range) -> tuple[Range, ...]:
        """Those of the old plan, divided at the open ends of new masks instead of those that they replace."""
        shots: tuple[Range, ...] = values[PLAN].shots
        if not (self._change.job.masks and values.get("open_ends")):
            return shots
        first, last = span if self._kept else (0, len(values[PLAN]))
        old = [start for start, _ in shots if not first <= start <= last]
        return divided(values["timeline"].shots, [*old, *values["open_ends"].between(first, last)])

    def _join(self, plan: Plan, new: Iterable[Window], span: Range) -> Plan:
        """The plan of the new result; the records of what stays are those of its windows from now on."""
        tolerance = getattr(self._graph.stages.get(CHECKED), "tolerance", 1.0)
        known = dict(records_beside(self._kept, *span, tolerance)) if self._kept else {}
        windows = sorted([*known, *new], key=lambda window: window.start)
        for number, window in enumerate(windows):
            if record := known.get(window):
                check = record.check and {**record.check, "window": number}
                self._records[number] = replace(record, index=number, seconds={}, check=check)
        cuts = [start for start, _ in plan.shots[1:]]
        numbered = tuple(
            replace(window, index=number, shot=bisect_right(cuts, window.start))
            for number, window in enumerate(windows)
        )
        return replace(plan, windows=numbered, copied=between([(one.start, one.stop) for one in windows], len(plan)))

    def _compute(self, reader: Reader, old: OldResult, values: dict[str, Any], layer: LayerOutput | None) -> WindowRun:
        """Compute the windows without a record."""

        def store(window: Window, facts: WindowFacts) -> None:
            self._records[window.index] = record_of(window, facts, old.writer.segments[window.index])

        inputs = {
            "reader": reader,
            "mask_specs": (),
            "closed_groups": None,
            "writer": old.writer,
            "progress": self._progress,
        }
        old_windows = frozenset(self._records)
        run = WindowRun(self._graph, inputs, self._progress, store, finished=old_windows, foreign=old_windows)
        if layer:
            run.inspect = lambda window, values, canvases, _: layer.store(window, values, canvases)
        if self._kept:
            run.of_shot = partial(use_alignments, self._store.folder, self._kept.alignments)
        run.make_plan(values)
        self._progress.begin("inpaint", sum(map(len, run.windows)))
        run_threads(run)
        return run

    def _report(self, run: WindowRun, reader: Reader, notes: Sequence[str], source: str, output: str) -> Report:
        return assemble_report(
            self._change.job,
            run.plan,
            [self._records[window.index] for window in run.plan.windows],
            run.watch.seconds,
            width=reader.info.width,
            height=reader.info.height,
            total_seconds=round(perf_counter() - self._begun, 3),
            notes=notes,
            settings=self._graph.settings(),
            source_sha256=source,
            output_sha256=output,
            started=self._started.isoformat(" ", "seconds"),
        )

    def _keep(self, kept: KeptResult, values: dict[str, Any], span: Range) -> None:
        """Replace the result in the work folder; the settings of the first run remain those of the next time."""
        before = [part for one in kept.masks for part in one.cut(0, span[0])]
        after = [part for one in kept.masks for part in one.cut(span[1], len(kept.plan))]
        new = keep_masks(self._store.folder, values[MASKS], [span])
        replace(
            kept,
            values={name: values[name] for name in kept.values},
            records=tuple(record for _, record in sorted(self._records.items())),
            masks=(*before, *new, *after),
        ).write(self._store)


def _note(span: Range, encoded: int) -> str:
    beside = f"; {encoded} beside them had to be encoded once more, almost without loss" if encoded else ""
    return f"frames {span[0]} to {span[1] - 1} were made again{beside}"
