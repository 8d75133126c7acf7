"""`Worker`: carries out the tasks of one worker of a pool. It keeps its last clips open for their next windows.

A worker answers every task, with `Failed` if there is an error; only if its process ends is there no answer.
"""

import gc
import os
import platform
from collections import OrderedDict
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Literal

from vidinpaint.core.errors import StageError, StorageError, VidinpaintError
from vidinpaint.core.machine_memory import peak_memory
from vidinpaint.core.phrases import quoted
from vidinpaint.core.presets import load_pipeline
from vidinpaint.core.report import Report
from vidinpaint.core.unused_memory import return_unused_memory
from vidinpaint.execution.checkpoints.fingerprint import program
from vidinpaint.execution.jobs.clip_session import ClipSession
from vidinpaint.execution.jobs.halve_windows import halve_windows
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.storage.outages import Outages
from vidinpaint.execution.storage.places import is_url

OPEN_CLIPS = 2  # per worker; each holds a decoder and its last frames


@dataclass(frozen=True)
class Task:
    """One task: plan the clip, inpaint one window, halve one that is too large, or finish the output.

    window    its index, -1 for the other kinds
    halvings  how often the stored plan has been changed in this run
    """

    kind: Literal["plan", "inpaint", "halve", "finish"]
    job: Job
    window: int = -1
    halvings: int = 0

    def __str__(self) -> str:
        window = f"window {self.window} of " if self.window >= 0 else ""
        return f"{self.kind} {window}{quoted(self.job.clip)}"


@dataclass(frozen=True)
class Planned:
    """The clip has so many windows.

    missing     indices of those to compute
    report      of an output that exists already
    beginnings  indices of those that are not joined to the window before them
    """

    windows: int
    missing: tuple[int, ...]
    report: Report | None = None
    beginnings: frozenset[int] = frozenset()


@dataclass(frozen=True)
class Inpainted:
    """One window is stored.

    by         MACHINE:PID of the process that computed it
    seconds    computing time by stage
    megabytes  that the process has used at most so far, in 1e6 bytes
    """

    frames: int
    by: str = ""
    seconds: Mapping[str, float] = field(default_factory=dict)
    megabytes: int = 0


@dataclass(frozen=True)
class Finished:
    """The output is complete; or, without a report, some stored windows are damaged and must be computed again."""

    report: Report | None
    missing: tuple[int, ...] = ()


@dataclass(frozen=True)
class Failed:
    """The task has failed.

    where          stage and window, or empty
    retry          whether another attempt may succeed
    out_of_memory  whether it may succeed if nothing else is computed at the same time
    machine        name of the one on which it has failed
    """

    error: VidinpaintError
    where: str = ""
    retry: bool = False
    out_of_memory: bool = False
    machine: str = field(default_factory=platform.node)


Answer = Planned | Inpainted | Finished | Failed


class Worker:
    """Holds the open clips of this process by their work folder, the most recently used last; one in each process.

    With each, it holds the `halvings` of the task that has opened it.
    """

    def __init__(self) -> None:
        self._open: OrderedDict[str, tuple[ClipSession, int]] = OrderedDict()
        self._outages = Outages()
        # what the first task would begin with, while another worker is still planning
        load_pipeline(Job.pipeline)
        program()

    def __call__(self, task: Task) -> Answer:
        answer = self._attempt(task)
        if isinstance(answer, Failed) and answer.out_of_memory:
            gc.collect()  # in Python 3.12, the error and the arrays of its window are left in a cycle
            return_unused_memory()
        return answer

    def _attempt(self, task: Task) -> Answer:
        try:
            answer = self._do(task)
        except Exception as error:
            with suppress(OSError):  # what has failed the task may also keep its scratch files from being removed
                self._close(task.job.work)
            where = "; ".join(getattr(error, "__notes__", ()))
            short = isinstance(error, MemoryError) or isinstance(error.__cause__, MemoryError)
            if isinstance(error, VidinpaintError):
                # these hold the arrays of the window, whose memory the next attempt needs
                error.__traceback__ = error.__cause__ = error.__context__ = None
                return Failed(error, where, retry=short or self._store_is_back(error, task.job), out_of_memory=short)
            return Failed(
                _unexpected(task, error), where, retry=short or isinstance(error, OSError), out_of_memory=short
            )
        self._outages.forget()
        return answer

    def _store_is_back(self, error: VidinpaintError, job: Job) -> bool:
        """Waits for it; False unless the error is one of storage, in a job with URLs."""
        urls = [place for place in (job.clip, job.work) if is_url(place)]
        return isinstance(error, StorageError) and bool(urls) and self._outages.is_over(urls)

    def _do(self, task: Task) -> Answer:
        if task.kind == "halve":
            halve_windows(self._session(task), task.window)
            return self._do(Task("plan", task.job, halvings=task.halvings + 1))
        session = self._session(task)
        if task.kind == "inpaint":
            facts = session.compute(task.window)
            seconds = {stage: round(time, 3) for stage, time in facts.seconds.items()}
            by, megabytes = f"{platform.node()}:{os.getpid()}", peak_memory() // 10**6
            return Inpainted(len(session.plan.windows[task.window]), by, seconds, megabytes)
        report = session.finished_report()
        if task.kind == "finish" and report is None:
            report = session.finish()
        if report:
            self._close(task.job.work)
            report = _without_details(report, task.job)
            return Planned(report.windows, (), report) if task.kind == "plan" else Finished(report)
        if task.kind == "plan":
            plan = session.plan
            beginnings = frozenset(window.index for window in plan.windows if not plan.next_to(window, -1))
            return Planned(len(plan.windows), tuple(session.missing()), beginnings=beginnings)
        return Finished(None, tuple(session.missing(thorough=True)))

    def _session(self, task: Task) -> ClipSession:
        job = task.job
        if job.work not in self._open or self._open[job.work][1] != task.halvings:
            self._close(job.work)
            self._open[job.work] = ClipSession(job), task.halvings
            while len(self._open) > OPEN_CLIPS:
                self._close(next(iter(self._open)))
        self._open.move_to_end(job.work)
        return self._open[job.work][0]

    def _close(self, work: str) -> None:
        if work in self._open:
            self._open.pop(work)[0].close()


def _without_details(report: Report, job: Job) -> Report:
    """The report without what grows with the clip, if the completion record holds all of it."""
    return replace(report, checks=(), settings={}, versions={}) if job.record else report


def _unexpected(task: Task, error: BaseException) -> StageError:
    actual = f"{type(error).__name__}: {' '.join(str(error).split())[:200]}"
    return StageError(f"to {task}", actual, "Run it again with --verbose; if the error persists, report it.")
