"""One clip by several processes: the result and the errors are those of one process."""

import weakref
from pathlib import Path

import numpy as np
import pytest

import vidinpaint
from tests.execution.batch.batches import MASK, clips, decoded
from vidinpaint.core.errors import MaskCoverageError, SettingError
from vidinpaint.core.machine_cores import machine_cores
from vidinpaint.core.window import Window
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.worker import Failed, Task, Worker
from vidinpaint.execution.jobs.worker_options import WorkerOptions, open_pool
from vidinpaint.execution.runners.stage_watch import StageWatch

SETTINGS = {"plan": {"length": 6, "context": 2}, "encode": {"preset": "ultrafast"}}


def test_the_same_result_with_the_same_report(tmp_path: Path) -> None:
    clips(tmp_path / "in", 1, frames=24)
    reports = {}
    for runner in ("serial", "processes"):
        reports[runner] = vidinpaint.inpaint(
            tmp_path / "in" / "00.mp4", MASK, tmp_path / f"{runner}.mp4", runner=runner, workers=2, settings=SETTINGS,
            report=tmp_path / f"{runner}-report",
        )  # fmt: skip
    results = decoded(tmp_path)
    assert results["serial.mp4"] == results["processes.mp4"]
    a, b = reports["serial"], reports["processes"]
    assert (a.frames, a.windows, a.share, a.checks) == (b.frames, b.windows, b.share, b.checks)
    assert a.seconds.keys() == b.seconds.keys()
    pages = [(tmp_path / f"{runner}-report" / "index.html").read_text() for runner in reports]
    assert [page.count('class="moment"') for page in pages] == [12, 12]
    assert sorted(path.name for path in tmp_path.iterdir()) == [
        "in", "processes-report", "processes.mp4", "serial-report", "serial.mp4",
    ]  # fmt: skip


def test_an_error_leaves_no_files(tmp_path: Path) -> None:
    clips(tmp_path / "in", 1)
    clip, output = tmp_path / "in" / "00.mp4", tmp_path / "out.mp4"
    with pytest.raises(MaskCoverageError, match="expected known pixels"):
        vidinpaint.inpaint(clip, "0,0,999,999", output, runner="processes", workers=1)
    assert [path.name for path in tmp_path.iterdir()] == ["in"]


def test_jobs_that_workers_cannot_do_are_refused(tmp_path: Path) -> None:
    clips(tmp_path / "in", 1)
    clip, output, mask = tmp_path / "in" / "00.mp4", tmp_path / "out.mp4", np.ones((64, 96), bool)
    frames = np.zeros((4, 64, 96, 3), np.uint8)
    with pytest.raises(SettingError, match="video file as output"):
        vidinpaint.inpaint(frames, mask, runner="processes")
    with pytest.raises(SettingError, match="video file as output"):
        vidinpaint.inpaint(clip, MASK, tmp_path / "frames", runner="processes")
    with pytest.raises(SettingError, match="an array"):
        vidinpaint.inpaint(clip, mask, output, runner="processes")
    with pytest.raises(SettingError, match="debug"):
        vidinpaint.inpaint(clip, MASK, output, runner="processes", debug=tmp_path / "in")
    for wrong in ({"workers": -1}, {"gpus_per_worker": 0.0}):
        with pytest.raises(SettingError):
            vidinpaint.inpaint(clip, MASK, output, runner="processes", **wrong)
    assert [path.name for path in tmp_path.iterdir()] == ["in"]


@pytest.mark.parametrize(("megabytes", "expected"), [(1.0, machine_cores()), (1e9, 1)])
def test_there_are_no_more_workers_than_fit_into_memory(megabytes: float, expected: int) -> None:
    job = Job("clip.mp4", (), "out.mp4", "", settings={"plan": {"memory": megabytes}})
    with open_pool(WorkerOptions(), [job]) as (_, workers):
        assert workers == {"cpu": expected}


def test_processes_share_the_gpu_of_their_machine() -> None:
    job = Job("clip.mp4", (), "out.mp4", "", needs=frozenset({"gpu"}))
    with open_pool(WorkerOptions("processes", 1), [job]) as (_, workers):
        assert workers == {"cpu": 1}


def test_there_are_no_more_processes_than_cores() -> None:
    with open_pool(WorkerOptions(workers=2 * machine_cores()), []) as (_, workers):
        assert workers == {"cpu": machine_cores()}


def test_a_stage_without_enough_memory_is_worth_another_attempt(monkeypatch: pytest.MonkeyPatch) -> None:
    def work(worker: Worker, task: Task) -> None:
        with StageWatch().window(Window(0, 0, 0, 8, 0, 8))("flow"):
            raise MemoryError

    monkeypatch.setattr(Worker, "_do", work)
    failed = Worker()(Task("inpaint", Job("a.mp4", (), "b.mp4", "work"), 0))
    assert isinstance(failed, Failed)
    assert failed.retry
    assert failed.out_of_memory
    assert "plan.memory" in str(failed.error)


def test_the_answer_does_not_hold_the_arrays_of_a_window_that_failed(monkeypatch: pytest.MonkeyPatch) -> None:
    arrays = []

    def work(worker: Worker, task: Task) -> None:
        pixels = np.zeros(8)
        arrays.append(weakref.ref(pixels))
        with StageWatch().window(Window(0, 0, 0, 8, 0, 8))("flow"):
            raise MemoryError

    monkeypatch.setattr(Worker, "_do", work)
    failed = Worker()(Task("inpaint", Job("a.mp4", (), "b.mp4", "work"), 0))
    assert isinstance(failed, Failed)
    assert arrays[0]() is None
