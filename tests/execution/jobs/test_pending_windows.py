"""A worker keeps a run of joined windows to itself as long as there are others."""

from pathlib import Path

from tests.execution.jobs.fake_pool import FakePool, inpainting, job
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.pending_windows import PendingWindows
from vidinpaint.execution.jobs.scheduler import Scheduler
from vidinpaint.execution.jobs.worker import Answer, Planned, Task, Worker


def test_no_shot_is_shared_while_another_is_left() -> None:
    def work(worker: int, task: Task) -> Answer | str | None:
        planned = Planned(12, tuple(range(12)), beginnings=frozenset({0, 3, 6, 9}))
        return planned if task.kind == "plan" else inpainting(worker, task)

    pool = FakePool(work)
    Scheduler(pool, {"cpu": 2}).run([job("film", 12)])
    windows = [
        [task.window for own, task in pool.done if own == worker and task.kind == "inpaint"] for worker in (1, 2)
    ]
    assert windows == [[0, 1, 2, 6, 7, 8], [3, 4, 5, 9, 10, 11]]


def test_a_run_begins_where_the_masks_do_again(tmp_path: Path) -> None:
    clip = Path(__file__).parents[3] / "sample_videos" / "garden.mp4"
    masks, settings = ("40,40,60,40@0-0.32", "40,40,60,40@1.2-1.52"), {"plan": {"length": 4, "context": 1}}
    own = Job(str(clip), masks, str(tmp_path / "out.mp4"), str(tmp_path / "work"), settings=settings)
    planned = Worker()(Task("plan", own))
    assert isinstance(planned, Planned)
    assert sorted({*range(planned.windows)} - planned.beginnings) == [1, 2, 11, 12]  # three windows for each mask


def test_a_worker_without_a_run_helps_with_the_longest() -> None:
    pending = PendingWindows(range(9), {0, 3, 8})
    assert [pending.take() for _ in range(3)] == [0, 3, 8]
    assert pending.take(last=8) == 4
    assert pending.take(last=0) == 1
    assert pending.take(last=3) == 5  # 4 has gone to the helper
    assert len(pending) == 3


def test_a_window_that_is_stored_already_ends_a_run() -> None:
    pending = PendingWindows([0, 1, 3, 4], {0})
    assert [pending.take(), pending.take()] == [0, 3]


def test_a_window_that_is_put_back_comes_first() -> None:
    pending = PendingWindows(range(4), {0, 2})
    assert [pending.take(), pending.take()] == [0, 2]
    pending.put_back(0)
    assert len(pending) == 3
    assert [pending.take(last=2), pending.take(last=0), pending.take(last=1)] == [0, 1, 3]
    assert not pending
