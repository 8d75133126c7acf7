"""`JobState`: the progress of one job of the scheduler; `WorkerState`: the state of one of its workers."""

from collections import Counter
from dataclasses import dataclass, field
from time import monotonic
from typing import Literal

from vidinpaint.core.errors import VidinpaintError
from vidinpaint.core.report import Report
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.pending_windows import PendingWindows
from vidinpaint.execution.jobs.worker import Task


@dataclass
class JobState:
    """One job.

    number        index of the job in the list
    kind          of the workers that compute its windows
    pending       windows that are not assigned to a worker
    running       windows that are assigned to one, or wait to be computed alone
    postponed     windows that have run out of memory once
    halvings      how often windows were halved, because one did so again
    attempts      number of failed attempts, by kind of task and window
    report        of a job that is done
    already_done  whether an earlier run has produced the output
    error         of a job that has failed; where: stage and window of the error
    """

    number: int
    job: Job
    kind: str
    status: Literal["waiting", "planning", "inpainting", "finishing", "done", "failed"] = "waiting"
    pending: PendingWindows = field(default_factory=PendingWindows)
    running: set[int] = field(default_factory=set)
    postponed: set[int] = field(default_factory=set)
    halvings: int = 0
    attempts: Counter[tuple[str, int]] = field(default_factory=Counter)
    report: Report | None = None
    already_done: bool = False
    error: VidinpaintError | None = None
    where: str = ""

    @property
    def over(self) -> bool:
        return self.status in ("done", "failed")


@dataclass
class WorkerState:
    """One worker.

    kind         "cpu" or "gpu"
    job, window  numbers of its last task, -1 for none
    task         what it computes; since: when it began, in seconds
    """

    kind: str
    ready: bool = False
    job: int = -1
    window: int = -1
    task: Task | None = None
    since: float = field(default_factory=monotonic)
