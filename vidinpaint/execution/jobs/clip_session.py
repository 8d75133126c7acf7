"""`ClipSession`: one clip from plan to output: planned, computed window by window, finished.

Every run uses it, for any output and any runner. The state of a job with a video file is in its work folder, so any
process may open the job at any time and continue it. For a folder or an array nothing is kept: one process computes all
windows in order.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import replace
from datetime import UTC, datetime
from functools import cached_property, partial
from pathlib import Path
from time import perf_counter
from typing import Any

import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.errors import MaskError
from vidinpaint.core.graph import MARKS, MASKS
from vidinpaint.core.progress import Progress, SilentProgress
from vidinpaint.core.report import Report
from vidinpaint.core.window import Plan, Window
from vidinpaint.execution.checkpoints.fingerprint import window_fingerprint
from vidinpaint.execution.checkpoints.segment_store import DiskStore, MemoryStore, SegmentStore
from vidinpaint.execution.checkpoints.window_record import WindowRecord
from vidinpaint.execution.jobs.clip_identity import NOT_KEPT, identify
from vidinpaint.execution.jobs.clip_output import DirectOutput, FileOutput
from vidinpaint.execution.jobs.completion_record import CompletionRecord
from vidinpaint.execution.jobs.finished_window import record_of
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.kept_alignments import KeptAlignments
from vidinpaint.execution.jobs.kept_masks import keep_masks
from vidinpaint.execution.jobs.kept_result import KeptResult
from vidinpaint.execution.jobs.layer_output import LayerOutput
from vidinpaint.execution.jobs.plan_file import known_values, read_values
from vidinpaint.execution.jobs.report_assembly import assemble_report
from vidinpaint.execution.jobs.report_publishing import publish_report
from vidinpaint.execution.jobs.shared_results import SharedResults
from vidinpaint.execution.jobs.shared_steps import share_searches, share_steps
from vidinpaint.execution.runners.last_frames import StoredLastFrames
from vidinpaint.execution.runners.stage_watch import WindowFacts
from vidinpaint.execution.runners.window_run import WindowRun
from vidinpaint.execution.storage.containment import make_inside
from vidinpaint.execution.storage.folder import open_folder
from vidinpaint.execution.storage.inputs import local_copy
from vidinpaint.masks.layers import source_of
from vidinpaint.reporting.evidence import Evidence, Record
from vidinpaint.video.readers import Reader, open_reader
from vidinpaint.video.writers import ArrayWriter


class ClipSession:
    """May be used by one thread at a time, and must be closed (or used with `with`).

    frames   uint8 (T, H, W, 3): an array instead of the job's clip, or None
    debug    folder for debug images, or None
    """

    def __init__(
        self,
        job: Job,
        frames: np.ndarray | None = None,
        progress: Progress | None = None,
        debug: Path | None = None,
    ) -> None:
        self.job = job
        self._start_time, self._started = perf_counter(), datetime.now(UTC)
        self._progress = progress or SilentProgress()
        self._evidence_records: dict[int, Record] = {}
        with ExitStack() as stack:
            self._open(stack, frames, debug)
            self._stack = stack.pop_all()

    def _open(self, stack: ExitStack, frames: np.ndarray | None, debug: Path | None) -> None:
        job, graph, specs = self.job, self.job.graph(), self.job.mask_specs()
        graph.check_available()
        for spec in specs:
            source_of(spec)  # a wrong name is found before a long clip is scanned
        if job.inside:
            for folder in (Path(job.output).parent, Path(job.work)):
                make_inside(Path(job.inside), folder)
        clip = local_copy(job.clip) if frames is None else frames
        self.reader: Reader = stack.enter_context(open_reader(clip, job.start, job.end, job.rate, job.strict))
        self.store: SegmentStore = MemoryStore()
        self.identity = NOT_KEPT
        if job.work:
            self.store = DiskStore(open_folder(job.work))
            self.output: DirectOutput = FileOutput(job, graph, self.reader, self.store)
        else:
            self.output = DirectOutput(job, self.reader)
        stack.callback(self.output.close)
        closed_groups = self.output.rendering.closed_groups
        inputs = {
            "reader": self.reader,
            "mask_specs": specs,
            "closed_groups": closed_groups,
            "writer": self.output.writer,
            "progress": self._progress,
        }
        self.run = WindowRun(graph, inputs, self._progress, self._store_window, debug)
        stack.callback(delattr, self, "run")  # it refers to the session: that cycle would keep the clip in memory
        written = self.store.plan()
        if isinstance(clip, Path) and job.work:
            self.identity = identify(job, graph, specs, clip, written, closed_groups is not None)
        if job.keep_work:
            assert isinstance(self.store, DiskStore)
            self._alignments = KeptAlignments(self.store.folder, self.identity.result)
            self.run.of_shot = self._alignments.keep
        self._make_plan(written)
        self.output.follow(self.plan)
        self.layer: LayerOutput | None = None
        if job.layer:
            self.layer = LayerOutput(job.layer, graph, self.reader, self.store, self.identity.result)
            stack.callback(self.layer.close)
        evidence = self._evidence() if job.page else None

        def inspect(window: Window, values: Mapping[str, Any], canvases: Sequence[Canvas], *check: Any) -> None:
            if evidence:
                self._evidence_records[window.index] = evidence.record(window, values, canvases, *check)
            if self.layer:
                self.layer.store(window, values, canvases)

        self.run.inspect = inspect

    def _make_plan(self, written: dict[str, Any]) -> None:
        known = {}
        if self.identity.plan and written.get("fingerprint") == self.identity.plan:
            try:
                known = read_values(written["values"])
            except (ValueError, TypeError, KeyError, MaskError):
                written = {}
        self.run.make_plan(known)
        if known:
            self.run.watch.seconds.update(written["seconds"])
            self.notes: list[str] = written["notes"]
            return
        masks = self.run.values[MASKS]
        masks.check_that_files_mark_something()
        self.notes = [*self.reader.info.notes, *masks.notes, *self.plan.notes]
        self.store.write_plan(
            {
                "fingerprint": self.identity.plan,
                "source": self.identity.source,
                "notes": self.notes,
                "seconds": dict(self.run.watch.seconds),
                "windows": len(self.plan.windows),
                "values": known_values({name: self.run.values[name] for name in self.run.graph.names("plan")}),
            }
        )

    @property
    def plan(self) -> Plan:
        return self.run.plan

    @property
    def frames(self) -> np.ndarray:
        """The result as uint8 (T, H, W, 3), after `finish`, of a job without an output."""
        assert isinstance(self.output.writer, ArrayWriter)
        return self.output.writer.frames

    @cached_property
    def copies(self) -> bool:
        """Whether the masks are empty and all streams can be copied unchanged."""
        return self._empty and self.output.can_copy

    @property
    def _empty(self) -> bool:
        return not any(window.crops for window in self.plan.windows)

    def finished_report(self) -> Report | None:
        """The report of an output that exists already and was made from the same clip, masks and settings; or None.

        One that another batch shares is copied.
        """
        job, made_from = self.job, self.identity.result
        record = CompletionRecord.read(job.record) if job.record else None
        if record and record.holds(made_from, job.output):
            return record.report
        taken = SharedResults(job.shared).take(made_from, job.clip, job.output) if job.shared else None
        if taken is None:
            return None
        replace(taken, source=dict(self.identity.source)).write(job.record)
        self.store.clear()
        return taken.report

    def missing(self, thorough: bool = False) -> list[int]:
        """Indices of windows to compute; thorough: also verify the content of segments that must be downloaded."""
        if self.copies:
            return []
        return [window.index for window in self.plan.windows if self._record(window, thorough) is None]

    def compute(self, index: int) -> WindowFacts:
        """Compute and store one window, while other workers may compute others; returns the facts about it."""
        self.run.of_shot = self._share_shot
        self._store_last_frames(shared=True)
        if len(self.plan.windows) > 1 and isinstance(self.store, DiskStore):
            share_searches(self.store.folder, self.identity.result, self.run.values)
        window = self.plan.windows[index]
        facts = self.run.watch.of(window)
        self.run.process(window)
        return facts

    def compute_missing(self, runner: Callable[[WindowRun], None]) -> None:
        """Compute all missing windows with a runner of this process."""
        missing, windows = self.missing(), self.plan.windows
        self.run.finished = {window.index for window in windows} - set(missing)
        self._store_last_frames(shared=False)
        self._progress.begin("inpaint", sum(len(windows[index]) for index in missing))
        if self.run.finished and not self.copies:
            count = len(self.run.finished)
            self.notes.append(f"{count} of {len(windows)} windows were done already, by an earlier run")
        try:
            runner(self.run)
        finally:
            if not self.store.count():
                self.store.clear()

    def finish(self) -> Report | None:
        """Complete the output and write the report; returns None if a window is missing or its segment has changed."""
        found = [] if self.copies else [self._record(window, False) for window in self.plan.windows]
        records = [record for record in found if record]
        if len(records) < len(found):
            return None
        notes = [*self.notes, *self.run.graph.notes]
        if self._empty:
            copied = ", all streams were copied as they are" if self.copies else ""
            notes.append(f"the mask is empty: nothing to inpaint{copied}")
        if self.copies and self.job.keep_work:
            notes.append("no work folder is kept, because there are no finished windows")
        obstacle = self.output.rendering.obstacle
        if obstacle and not self.copies and any(not window.crops for window in self.plan.windows):
            notes.append(f"frames without masks were encoded again, too: {obstacle}")
        if self.layer:
            self.layer.write(self.plan)
        output_notes = self.output.writer.copy() if self.copies else self.output.finish(records, self.plan)
        if output_notes is None:
            return None
        if self.layer:
            self.layer.publish()
        report = self._report(records, [*notes, *output_notes])
        self._publish(report, records)
        if self.job.keep_work and records:
            self._keep(report, records)
        else:
            self.store.clear()
        return report

    def close(self) -> None:
        self._stack.close()

    def __enter__(self) -> "ClipSession":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _store_last_frames(self, shared: bool) -> None:
        if isinstance(self.store, DiskStore):
            fingerprint = partial(window_fingerprint, self.identity.result)
            self.run.last_frames = StoredLastFrames(self.store.folder, fingerprint, shared)

    def _share_shot(self, shot_values: Mapping[str, Any]) -> None:
        windows = sum(window.shot == shot_values["shot"] and bool(window.crops) for window in self.plan.windows)
        if windows > 1 and isinstance(self.store, DiskStore):
            share_steps(self.store.folder, self.identity.result, shot_values)
        if self.job.keep_work:
            self._alignments.keep(shot_values)

    def _record(self, window: Window, thorough: bool) -> WindowRecord | None:
        record = self.store.read(window.index, window_fingerprint(self.identity.result, window), thorough)
        lacks_evidence = self.job.page and bool(window.crops) and record is not None and record.evidence is None
        lacks_layer = self.layer is not None and not self.layer.holds(window)
        return None if lacks_evidence or lacks_layer else record

    def _store_window(self, window: Window, facts: WindowFacts) -> None:
        segment = self.output.take(window.index)
        fingerprint = window_fingerprint(self.identity.result, window)
        record = record_of(window, facts, segment, fingerprint, self._evidence_records.pop(window.index, None))
        if segment is None:
            self.store.add(record, None)
            return
        try:
            self.store.add(record, segment.path)
        finally:
            segment.path.unlink(missing_ok=True)

    def _evidence(self) -> Evidence:
        return Evidence(self.plan, self.reader.info, self.run.values[MASKS], self.run.values.get(MARKS))

    def _report(self, records: Sequence[WindowRecord], notes: list[str]) -> Report:
        return assemble_report(
            self.job,
            self.plan,
            records,
            self.run.watch.seconds,
            width=self.reader.info.width,
            height=self.reader.info.height,
            total_seconds=round(perf_counter() - self._start_time, 3),
            notes=notes,
            settings=self.run.graph.settings(),
            source_sha256=self.identity.source["sha256"],
            output_sha256=self.output.sha256(),
            started=self._started.isoformat(" ", "seconds"),
        )

    def _keep(self, report: Report, records: Sequence[WindowRecord]) -> None:
        """Leave in the work folder what is needed to make a part of the result again."""
        assert isinstance(self.store, DiskStore)
        ranges = [(window.start, window.stop) for window in self.plan.windows]
        values = {name: self.run.values[name] for name in self.run.graph.names("plan")}
        kept = keep_masks(self.store.folder, self.run.values[MASKS], ranges)
        source, output, notes = self.identity.source, report.output_sha256, tuple(self.notes)
        KeptResult(self.job, source, output, notes, values, tuple(records), kept, self._alignments.names).write(
            self.store
        )

    def _publish(self, report: Report, records: Sequence[WindowRecord]) -> None:
        """Publish the output, then the report, then the record that the output is complete."""
        job, size = self.job, self.output.publish()
        if job.report:
            evidence = self._evidence() if job.page else None
            if evidence:
                for record in records:
                    evidence.add(record.evidence or {})
            publish_report(job.report, report, evidence)
        if job.record:
            pixels = [record.pixels for record in records]
            source = dict(self.identity.source)
            done = CompletionRecord(self.identity.result, source, size, report.output_sha256, pixels, report)
            done.write(job.record)
            if job.shared:
                SharedResults(job.shared).add(done, job.output)
