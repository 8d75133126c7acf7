"""A worker whose store cannot be reached for a while."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tests.execution.batch.batches import MASK, clips
from vidinpaint.core.errors import WorkerError
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.node_requirements import NodeRequirements
from vidinpaint.execution.jobs.worker import Failed, Planned, Task, Worker
from vidinpaint.execution.storage.outages import INTERVAL, LONGEST


@dataclass
class Store:
    """It is down until a time; the time passes only while somebody sleeps."""

    task: Task
    now: float = 1.0
    back: float = 0.0
    error: type[Exception] = ConnectionError

    def sleep(self, seconds: float) -> None:
        self.now += seconds


@pytest.fixture
def store(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Store:
    core = pytest.importorskip("fsspec.core")
    clips(tmp_path / "in", 1)
    job = Job(str(tmp_path / "in" / "00.mp4"), (MASK,), f"file://{tmp_path}/out.mp4", f"file://{tmp_path}/work")
    store, url_to_fs = Store(Task("plan", job)), core.url_to_fs

    def connect(url: str, **options: Any) -> Any:
        if store.now < store.back:
            raise store.error()
        return url_to_fs(url, **options)

    monkeypatch.setattr(core, "url_to_fs", connect)
    monkeypatch.setattr("vidinpaint.execution.storage.outages.sleep", store.sleep)
    monkeypatch.setattr("vidinpaint.execution.storage.outages.monotonic", lambda: store.now)
    return store


def test_the_task_is_tried_again_once_the_store_is_back(store: Store) -> None:
    worker, store.back = Worker(), 60
    answer = worker(store.task)
    assert isinstance(answer, Failed)
    assert answer.retry
    assert isinstance(worker(store.task), Planned)


def test_a_store_that_stays_away_is_waited_for_once(store: Store) -> None:
    worker, store.back = Worker(), 1e9
    for _ in range(3):
        answer = worker(store.task)
        assert isinstance(answer, Failed)
        assert not answer.retry
    assert LONGEST < store.now <= LONGEST + 2 * INTERVAL


def test_a_node_that_starts_meanwhile_is_not_left_out(store: Store, tmp_path: Path) -> None:
    store.back = 60
    NodeRequirements({}, {}, f"file://{tmp_path}/in")(None)
    assert store.now >= store.back


@pytest.mark.parametrize("error", [PermissionError, type("NoCredentialsError", (Exception,), {})])
def test_a_node_that_is_not_let_in_is_left_out_at_once(store: Store, tmp_path: Path, error: type[Exception]) -> None:
    store.back, store.error = 1e9, error
    with pytest.raises(WorkerError, match=error.__name__):
        NodeRequirements({}, {}, f"file://{tmp_path}/in")(None)
    assert store.now == 1
