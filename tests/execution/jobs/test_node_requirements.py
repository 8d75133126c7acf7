"""The driver makes the requirements; what is then changed here stands for a node that differs from it."""

import re
import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from vidinpaint.core.errors import ClipError, WorkerError
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.node_requirements import NodeRequirements
from vidinpaint.execution.jobs.worker import Failed, Inpainted

CLIPS = 30


@pytest.fixture
def requirements(tmp_path: Path) -> NodeRequirements:
    for name in (*(f"clips/{number}.mp4" for number in range(CLIPS)), "masks/logo.png", "out/lock"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).touch()
    masks = f"{tmp_path}/masks/logo.png@1-2", "0,0,4,4", "text"
    jobs = [Job(f"{tmp_path}/clips/{number}.mp4", masks, "", "") for number in range(CLIPS)]
    return NodeRequirements.of(jobs, f"{tmp_path}/out/lock", same_program=True)


@pytest.mark.parametrize("folder", ["clips", "masks", "out"])
def test_a_disk_that_is_not_mounted(requirements: NodeRequirements, tmp_path: Path, folder: str) -> None:
    requirements(None)
    shutil.rmtree(tmp_path / folder)
    (tmp_path / folder).mkdir()
    requirements(Inpainted(1))
    for answer in (None, Failed(ClipError("", "", ""))):
        with pytest.raises(WorkerError, match=re.escape(f"{tmp_path}/{folder}")):
            requirements(answer)


@pytest.mark.parametrize("gone", [[0], [CLIPS - 1], range(CLIPS - 1)], ids=["first", "last", "finished"])
def test_some_missing_clips_are_no_fault_of_the_node(
    requirements: NodeRequirements, tmp_path: Path, gone: list[int]
) -> None:
    for number in gone:
        (tmp_path / "clips" / f"{number}.mp4").unlink()
    requirements(None)


def test_another_version(requirements: NodeRequirements) -> None:
    with pytest.raises(WorkerError, match=r"numpy as the driver has it \(1.0\)"):
        replace(requirements, program={**requirements.program, "numpy": "1.0"})(None)


def test_results_that_may_not_be_written(requirements: NodeRequirements, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("os.access", lambda *_: False)  # tests may run as root
    with pytest.raises(WorkerError, match="right to write"):
        requirements(None)


def test_a_store_that_cannot_be_reached(requirements: NodeRequirements) -> None:
    pytest.importorskip("fsspec")
    with pytest.raises(WorkerError, match="nowhere://"):
        replace(requirements, written="nowhere://bucket/batch.json")(None)


def test_a_full_disk_matters_only_with_a_store(
    requirements: NodeRequirements, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    pytest.importorskip("fsspec")
    monkeypatch.setattr("vidinpaint.execution.jobs.node_requirements.MIN_ROOM", 1e30)
    requirements(None)
    with pytest.raises(WorkerError, match="a full disk"):
        replace(requirements, written=f"file://{tmp_path}/out/lock")(None)
