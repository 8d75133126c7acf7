"""`forecast_batch`: what a batch would compute, clip by clip and in total. Its folder stays as it is."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from vidinpaint.core.errors import BatchError, WorkerError
from vidinpaint.core.phrases import number_of
from vidinpaint.execution.batch.batch_run import rows_of
from vidinpaint.execution.batch.forecast import Forecast
from vidinpaint.execution.batch.layout import Layout
from vidinpaint.execution.batch.shared_mark import with_shared_mark
from vidinpaint.execution.batch.validation import BatchEntry, Defaults, validated_jobs
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.worker_options import WorkerOptions, open_pool
from vidinpaint.execution.runners.worker_pool import Reply, WorkerDied, WorkerPool

FORECASTER = "vidinpaint.execution.batch.forecast:make_forecaster"
POLL_INTERVAL = 1.0  # seconds
UNCERTAINTY = 3  # factor between the forecast and the time of a run, as processors and clips differ


@dataclass(frozen=True)
class Total:
    """All clips of a batch, and the number of workers that would compute them.

    late   one line per clip that would miss its deadline
    """

    clips: Sequence[Forecast]
    workers: int
    late: Sequence[str] = ()

    def __str__(self) -> str:
        seconds = sum(clip.seconds for clip in self.clips)
        windows = sorted((clip.megabytes for clip in self.clips for _ in range(clip.windows)), reverse=True)
        busy = max(1, min(self.workers, len(windows)))
        lines = (
            *self.late,
            f"{number_of(len(self.clips), 'clip')}, {number_of(len(windows), 'window')}: "
            f"about {duration(seconds / busy)} with --workers {busy} "
            f"({duration(seconds)} of one core), up to {sum(windows[:busy]) / 1000:.1f} GB of memory",
            f"The times may be wrong by a factor of {UNCERTAINTY}.",
        )
        return "\n".join(lines)

    def check(self) -> None:
        """Raise `BatchError`, with one detail per clip that would fail, if there is any."""
        failing = [clip for clip in self.clips if clip.error]
        if failing:
            actual = f"{len(failing)} of {len(self.clips)} that would fail"
            error = BatchError("clips that can be inpainted", actual, "Correct them; the others can be processed.")
            error.details = tuple(f"{clip.clip}: {clip.error}" for clip in failing)
            raise error


def forecast_batch(
    source: str, folder: str, defaults: Defaults, workers: WorkerOptions, show: Callable[[str], None]
) -> Total:
    """Have the workers plan all clips; arguments as for `run_batch`.

    show   called with one line per clip, as soon as it is planned
    """
    layout = Layout(folder)
    entries = validated_jobs(rows_of(source), layout, with_shared_mark(defaults, layout), source)
    jobs = [entry.job for entry in entries]
    clips: dict[int, Forecast] = {}
    with open_pool(workers, jobs, FORECASTER) as (pool, counts):
        for number, clip in _forecasts(pool, min(counts["cpu"], len(jobs)), jobs):
            clips[number] = clip
            show(_line(clip))
    in_order = [clips[number] for number in range(len(jobs))]
    total = sum(counts.values())
    return Total(in_order, total, tuple(late_clips(entries, in_order, total, datetime.now().astimezone())))


def late_clips(entries: Sequence[BatchEntry], clips: Sequence[Forecast], workers: int, now: datetime) -> Iterator[str]:
    """One line per clip that would miss its deadline if all workers shared the clips in their order."""
    seconds = 0.0
    for entry, clip in zip(entries, clips):
        seconds += clip.seconds / workers
        if entry.deadline and clip.windows and now + timedelta(seconds=seconds) > entry.deadline:
            yield f"would be late: {entry.name}, due {entry.deadline:%Y-%m-%d %H:%M}, done in about {duration(seconds)}"


def _forecasts(pool: WorkerPool, workers: int, jobs: Sequence[Job]) -> Iterator[tuple[int, Forecast]]:
    """The number and the forecast of every job, in the order in which they are made."""
    waiting = iter(enumerate(jobs))
    numbers: dict[int, int] = {}  # of the jobs, by their worker
    for _ in range(workers):
        pool.start("cpu")
    missing = len(jobs)
    while missing:
        for event in pool.events(POLL_INTERVAL):
            if isinstance(event, WorkerDied):
                remedy = "If memory is short, ask for fewer --workers."
                raise WorkerError("workers that plan every clip", f"one that ended: {event.why}", remedy)
            if isinstance(event, Reply):
                missing -= 1
                yield numbers[event.worker], event.value
            if following := next(waiting, None):
                numbers[event.worker], job = following
                pool.submit(event.worker, job)


def _line(clip: Forecast) -> str:
    if clip.error:
        return f"would fail: {clip.clip}"
    return (
        f"{clip.frames:>7} frames, {clip.copied:>7} copied, {clip.windows:>4} windows, {duration(clip.seconds):>9}, "
        f"{clip.megabytes / 1000:4.1f} GB  {clip.clip}"
    )


def duration(seconds: float) -> str:
    """Roughly, in the unit that people would use: 40 s, 12 min, 3.5 h."""
    if seconds < 100:
        return f"{seconds:.0f} s"
    return f"{seconds / 60:.0f} min" if seconds < 6000 else f"{seconds / 3600:.1f} h"
