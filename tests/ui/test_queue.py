"""The queue of removals: one at a time, in order; what happens to one leaves the others as they are."""

import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any, ClassVar

import pytest

from tests.ui.clips import write_clip
from tests.ui.server import running_server
from vidinpaint.core.errors import ClipError, OutputError
from vidinpaint.ui import queue
from vidinpaint.ui.queue import Queue, Run
from vidinpaint.ui.work import Masks, Removal


class FakeJob:
    """Ends when the test says so."""

    started: ClassVar[list["FakeJob"]] = []

    def __init__(self, kind: str, work: Any, arguments: dict[str, Any], on_result: Callable[[Any, Any], None]) -> None:
        self.output, self.on_result, self.is_cancelled = arguments["removal"].output.name, on_result, False
        self.started.append(self)

    def cancel(self) -> None:
        self.is_cancelled = True

    def end(self, value: Any) -> None:
        self.on_result(self, value)


class FakeReport:
    def __init__(self, output: str) -> None:
        self.output = output


@pytest.fixture
def ended(monkeypatch: pytest.MonkeyPatch) -> list[Run]:
    monkeypatch.setattr(queue, "Job", FakeJob)
    monkeypatch.setattr(FakeJob, "started", [])
    return []


def removal(name: str) -> Removal:
    return Removal(Path("clip.mp4"), [Masks(Path("masks"), (), range(1), 1, 1, False)], Path(name))


def filled(ended: list[Run]) -> Queue:
    runs = Queue(threading.RLock(), ended.append)
    for name in ("a.mp4", "b.mp4", "c.mp4"):
        runs.add(removal(name), "", 0)
    return runs


def states(runs: Queue) -> list[str]:
    return [run.state for run in runs.runs]


def test_one_runs_after_the_other_and_a_failure_stops_none(ended: list[Run]) -> None:
    runs = filled(ended)
    assert states(runs) == ["running", "waiting", "waiting"]
    FakeJob.started[0].end(ClipError("a clip", "damage", "Repair it."))
    assert states(runs) == ["failed", "running", "waiting"]
    assert runs.runs[0].error == "expected a clip, found damage. Repair it."
    FakeJob.started[1].end(FakeReport("b.mkv"))
    assert states(runs) == ["failed", "done", "running"]
    assert runs.runs[1].output == Path("b.mkv")
    assert [run.state for run in ended] == ["failed", "done"]
    runs.retry(1)
    assert states(runs) == ["waiting", "done", "running"]
    assert [job.output for job in FakeJob.started] == ["a.mp4", "b.mp4", "c.mp4"]


def test_what_runs_can_be_stopped_and_what_waits_removed(ended: list[Run]) -> None:
    runs = filled(ended)
    runs.remove(2)
    runs.stop(1)
    assert FakeJob.started[0].is_cancelled
    assert states(runs) == ["stopped", "running"]
    FakeJob.started[0].end(FakeReport("late"))  # too late to count
    assert states(runs) == ["stopped", "running"]
    runs.close()
    assert states(runs) == ["stopped", "stopped"]
    runs.retry(1)
    assert len(FakeJob.started) == 2


def test_two_results_cannot_have_the_same_name(ended: list[Run]) -> None:
    runs = filled(ended)
    with pytest.raises(OutputError, match="another clip"):
        runs.add(removal("b.mp4"), "", 0)
    runs.stop(1)
    runs.add(removal("a.mp4"), "", 0)  # in place of the one that was stopped
    assert [(run.removal.output.name, run.state) for run in runs.runs] == [
        ("b.mp4", "running"), ("c.mp4", "waiting"), ("a.mp4", "waiting"),
    ]  # fmt: skip


@pytest.mark.slow
def test_a_clip_is_marked_while_another_one_runs(tmp_path: Path) -> None:
    with running_server() as client:
        for name in ("first", "second"):
            write_clip(tmp_path / f"{name}.mp4")
            client.post("open", path=str(tmp_path / f"{name}.mp4"))
            client.post("draw", tool="box", points=[[20, 30], [60, 50]], frame=0, width=5, item=0)
            settings = "flow.nonsense=1" if name == "second" else ""
            client.post("remove", output=str(tmp_path / f"{name}_x.mp4"), config="preview", settings=settings)
        state = client.finished()
        assert [run["state"] for run in state["runs"]] == ["done", "failed"]
        assert "nonsense" in state["error"]
        assert state["results"] == {}

        state = client.post("show", run=1)
        assert state["results"]["result"]["path"] == str(tmp_path / "first_x.mp4")
        assert (len(state["items"]), state["error"]) == (1, "")
        assert client.ask("download/1") == (200, (tmp_path / "first_x.mp4").read_bytes())
        assert client.ask("download/2")[0] == 404
        assert [run["number"] for run in client.post("forget", run=2)["runs"]] == [1]

        assert state["results"]["result"]["can_redo"]
        client.post("draw", tool="box", points=[[90, 30], [120, 50]], frame=0, width=5, item=0)
        assert client.post("redo", start=4, stop=13)["error"].startswith("expected ")
        client.post("redo", start=4, stop=7)
        state = client.finished()
        assert [(run["state"], run["error"]) for run in state["runs"]] == [("done", "")]  # in place of the first
        masks = tmp_path / "first_x_mask_2.png"
        expected = f"vidinpaint redo {tmp_path / 'first_x.mp4'} --span=4-6 --mask {masks}"
        assert state["results"]["result"]["command"] == expected
        assert masks.exists()
        assert (tmp_path / ".first_x.mp4.work").exists()
    assert not (tmp_path / ".first_x.mp4.work").exists()
