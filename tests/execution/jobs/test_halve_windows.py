"""Real workers, in this process, for which some windows are too large."""

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from tests.execution.batch.batches import MASK, clips, decoded
from tests.execution.jobs.fake_pool import OUT_OF_MEMORY, FakePool
from vidinpaint.core.window import Window
from vidinpaint.execution.checkpoints.segment_store import DiskStore
from vidinpaint.execution.jobs.clip_session import ClipSession
from vidinpaint.execution.jobs.halve_windows import NOTE
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.job_state import JobState
from vidinpaint.execution.jobs.scheduler import Scheduler
from vidinpaint.execution.jobs.worker import Answer, Inpainted, Task, Worker
from vidinpaint.execution.storage.folder import open_folder

SETTINGS = {"plan": {"length": 20, "context": 2}, "encode": {"codec": "ffv1"}, "inpaint": {"method": "telea"}}
STEP = "references.run.000000.shadows.0.npz"


@pytest.fixture
def job(tmp_path: Path) -> Job:
    clips(tmp_path / "in", 1, frames=60)
    (tmp_path / "out").mkdir()
    places = str(tmp_path / "out" / "00.mp4"), str(tmp_path / "work")
    return Job(str(tmp_path / "in" / "00.mp4"), (MASK,), *places, "inpaint_each_frame", settings=SETTINGS)


def run(job: Job, is_too_large: Callable[[Window], bool]) -> tuple[JobState, list[tuple[int, int]]]:
    """With two workers; returns the frames of the windows that were computed, too."""
    workers: dict[int, Worker] = {}
    computed = []

    def work(number: int, task: Task) -> Answer | str:
        if task.kind == "inpaint":
            with ClipSession(job) as session:
                window = session.plan.windows[task.window]
            if is_too_large(window):
                return OUT_OF_MEMORY
            computed.append((window.start, window.stop))
        return workers.setdefault(number, Worker())(task)

    (state,) = Scheduler(FakePool(work), {"cpu": 2}).run([job])
    return state, sorted(computed)


def test_only_the_window_is_halved_and_nothing_is_computed_again(job: Job, tmp_path: Path) -> None:
    state, computed = run(job, lambda window: window.start == 20 and len(window) > 10)
    assert computed == [(0, 20), (20, 30), (30, 40), (40, 60)]
    assert state.report
    assert NOTE in state.report.notes
    assert [check["window"] for check in state.report.checks] == [0, 1, 2, 3]
    run(replace(job, output=str(tmp_path / "00.mp4")), lambda window: False)
    assert decoded(tmp_path / "out") == decoded(tmp_path)  # this pipeline inpaints each frame by itself


def test_a_short_window_fails_its_clip_and_the_next_run_continues_the_new_plan(job: Job) -> None:
    store = DiskStore(open_folder(job.work))
    store.folder.put_text("of the old plan", STEP)
    state, _ = run(job, lambda window: window.start == 0)
    assert "expected enough memory for frames 0 to 4" in str(state.error)
    assert store.folder.text(STEP) is None
    assert (store.count(), store.plan()["windows"]) == (4, 5)
    state, computed = run(job, lambda window: False)
    assert computed == [(0, 5)]
    assert state.report
    assert state.report.notes.count(NOTE) == 1


def test_a_worker_that_has_the_clip_open_follows_the_new_plan(job: Job) -> None:
    one, other = Worker(), Worker()
    one(Task("plan", job))
    other(Task("halve", job, 0))
    answer = one(Task("inpaint", job, 0, halvings=1))
    assert isinstance(answer, Inpainted)
    assert answer.frames == 10
