"""The memory and the cores of this machine, and of containers and jobs."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from vidinpaint.core import control_groups, machine_memory
from vidinpaint.core.machine_cores import machine_cores

CONTAINER, FIRST_VERSION = "0::/\n", "5:cpu,memory:/docker/1f\n0::/\n"
SLURM = "0::/system.slice/job_7/step_0\n"  # which limits the group around the program


@pytest.fixture
def groups(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A folder in place of /sys/fs/cgroup, and the file `own` in place of /proc/self/cgroup."""
    monkeypatch.setattr(control_groups, "ROOT", tmp_path)
    monkeypatch.setattr(control_groups, "OWN", tmp_path / "own")
    return tmp_path


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


@pytest.mark.parametrize(
    ("own", "file"),
    [
        (CONTAINER, "memory.max"),
        (SLURM, "system.slice/job_7/memory.max"),
        (FIRST_VERSION, "memory/memory.limit_in_bytes"),
        (FIRST_VERSION, "memory/docker/1f/memory.limit_in_bytes"),
    ],
)
def test_a_container_or_job_limits_memory(groups: Path, own: str, file: str) -> None:
    write(groups / "own", own)
    installed = machine_memory.machine_memory()
    assert installed > 2_000_000
    write(groups / file, "2000000\n")
    assert machine_memory.machine_memory() == 2_000_000
    write(groups / file, "max\n")
    assert machine_memory.machine_memory() == installed


@pytest.mark.parametrize(
    ("own", "files", "free"),
    [
        (CONTAINER, {}, 8_192_000),
        (CONTAINER, {"memory.max": "max\n", "memory.current": "8000000\n"}, 8_192_000),
        (CONTAINER, {"memory.max": "5000000\n"}, 5_000_000),
        (CONTAINER, {"memory.max": "5000000\n", "memory.current": "3000000\n", "memory.stat": "anon 9\n"}, 2_000_000),
        (SLURM, {f"system.slice/job_7/memory.{name}": text for name, text in (
            ("max", "5000000\n"), ("current", "3000000\n"), ("stat", "anon 1000000\ninactive_file 1500000\n"),
        )}, 3_500_000),
        (FIRST_VERSION, {f"memory/docker/1f/memory.{name}": text for name, text in (
            ("limit_in_bytes", "5000000\n"), ("usage_in_bytes", "4000000\n"),
            ("stat", "inactive_file 7\ntotal_inactive_file 1000000\n"),
        )}, 2_000_000),
    ],
)  # fmt: skip
def test_files_that_the_system_keeps_in_memory_are_free(
    groups: Path, monkeypatch: pytest.MonkeyPatch, own: str, files: dict[str, str], free: int
) -> None:
    monkeypatch.setattr("psutil.virtual_memory", lambda: Mock(total=16_384_000, available=8_192_000))
    write(groups / "own", own)
    for name, text in files.items():
        write(groups / name, text)
    assert machine_memory.free_memory() == free


@pytest.mark.parametrize(
    ("own", "files", "expected"),
    [
        (CONTAINER, {"cpu.max": "150000 100000\n"}, 1),
        (SLURM, {"system.slice/job_7/cpu.max": "250000 100000\n"}, 2),
        (FIRST_VERSION, {"cpu/cpu.cfs_quota_us": "300000\n", "cpu/cpu.cfs_period_us": "100000\n"}, 3),
        (FIRST_VERSION, {"cpu/cpu.cfs_quota_us": "-1\n", "cpu/cpu.cfs_period_us": "100000\n"}, 8),
        (CONTAINER, {"cpu.max": "max 100000\n"}, 8),
        (CONTAINER, {"cpu.max": "10000 100000\n"}, 1),
    ],
)
def test_a_container_or_job_limits_cores(
    groups: Path, monkeypatch: pytest.MonkeyPatch, own: str, files: dict[str, str], expected: int
) -> None:
    monkeypatch.setattr("os.sched_getaffinity", lambda _: set(range(8)), raising=False)
    write(groups / "own", own)
    for name, text in files.items():
        write(groups / name, text)
    assert machine_cores() == expected


def test_a_system_that_does_not_say_gives_zero(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("psutil.virtual_memory", Mock(side_effect=FileNotFoundError))
    assert machine_memory.machine_memory() == machine_memory.free_memory() == 0


def test_this_system_says_how_much_memory_there_is() -> None:
    assert 0 < machine_memory.free_memory() < machine_memory.machine_memory()
    assert 10e6 < machine_memory.peak_memory() < machine_memory.machine_memory()
