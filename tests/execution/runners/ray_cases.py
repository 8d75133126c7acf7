"""Results on Ray equal those of one process, also after the loss of a worker, a node or the driver.

All cases share a cluster of three nodes; every batch is a process of its own, as a user starts it.
"""

import json
import os
import re
import secrets
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Any
from unittest.mock import patch
from urllib.request import Request, urlopen

import pytest
from ray.cluster_utils import Cluster

import vidinpaint
from tests.execution.batch.batches import MASK, QUICK, clips, damage, decoded, events, listing, pixels, stable_records
from tests.execution.jobs.fake_pool import job
from tests.execution.runners.fake_workers import FAKE, PATIENCE, check_after_failures, until
from vidinpaint.cli import main
from vidinpaint.core.errors import SettingError, WorkerError
from vidinpaint.core.machine_cores import machine_cores
from vidinpaint.execution.jobs.scheduler import Scheduler
from vidinpaint.execution.jobs.worker_options import WorkerOptions, open_pool
from vidinpaint.execution.runners.ray_pool import RayPool
from vidinpaint.execution.runners.worker_pool import Event, WorkerDied

WINDOWS = 12
"""Of each of the three clips: enough that some are left when a worker, a node or the driver ends."""


TOKEN = secrets.token_hex(32)
"""Of the cluster that these tests start, and of no other."""


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    os.environ.update(RAY_AUTH_MODE="token", RAY_AUTH_TOKEN=TOKEN)
    cluster = Cluster(initialize_head=True, head_node_args={"num_cpus": 1, "include_dashboard": False})
    for _ in range(2):
        cluster.add_node(num_cpus=1)
    yield cluster
    cluster.shutdown()


@pytest.fixture(scope="module")
def source(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("source") / "in"
    clips(folder, 3, frames=6 * WINDOWS)
    return folder


@pytest.fixture(scope="module")
def undisturbed(source: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The results of one process without any disturbance."""
    out = tmp_path_factory.mktemp("undisturbed") / "out"
    assert main(["batch", str(source / "*.mp4"), "--mask", MASK, "-o", str(out), *QUICK, "--workers", "1"]) == 0
    return out


def start(cluster: Cluster, source: Path, out: Path, workers: int = 2) -> subprocess.Popen[str]:
    command = [sys.executable, "-m", "vidinpaint", "batch", str(source / "*.mp4"), "--mask", MASK, "-o", str(out),
               *QUICK, "--runner", "ray", "--address", cluster.address, "--workers", str(workers)]  # fmt: skip
    return subprocess.Popen(command, stderr=subprocess.PIPE, text=True)


def wait(running: subprocess.Popen[str]) -> None:
    """Wait for success."""
    _, shown = running.communicate(timeout=120)
    assert running.returncode == 0, shown


def inpainted(out: Path, at_least: int) -> list[dict[str, Any]]:
    """The events of inpainted windows, once there are that many."""
    until(lambda: (out / ".vidinpaint" / "events.jsonl").exists() and len(events_so_far(out)) >= at_least)
    return events_so_far(out)


def events_so_far(out: Path, kind: str = "inpainted") -> list[dict[str, Any]]:
    text = (out / ".vidinpaint" / "events.jsonl").read_text()
    lines = text[: text.rfind("\n") + 1].splitlines()
    return [event for event in map(json.loads, lines) if event["event"] == kind]


def process_of(event: dict[str, Any]) -> int:
    return int(event["by"].rpartition(":")[2])


@contextmanager
def workers_halted(out: Path, count: int) -> Iterator[None]:
    """Halt each of so many workers after its first window, until the block ends.

    On a fast machine, the first worker is otherwise done with all clips before the last has started.
    """
    halted: set[int] = set()
    done: list[dict[str, Any]] = []
    try:
        while len(halted) < count:
            done = inpainted(out, len(done) + 1)
            for process in set(map(process_of, done)) - halted:
                os.kill(process, signal.SIGSTOP)
                halted.add(process)
        yield
    finally:
        for process in halted:
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGCONT)


def same(out: Path, undisturbed: Path) -> None:
    assert pixels(out) == pixels(undisturbed)
    assert decoded(out) == decoded(undisturbed)


def test_three_nodes_give_what_one_process_gives(
    cluster: Cluster, source: Path, undisturbed: Path, tmp_path: Path
) -> None:
    """Then Prometheus sees what was done: Ray's agent on the node of the driver offers what the driver counts."""
    running = start(cluster, source, tmp_path / "out", workers=3)
    with workers_halted(tmp_path / "out", 3):
        assert running.poll() is None
    wait(running)
    same(tmp_path / "out", undisturbed)
    assert len({event["by"] for event in events(tmp_path / "out", "inpainted")}) == 3
    assert len(events(tmp_path / "out", "inpainted")) == 3 * WINDOWS
    assert 'stage="encode"' in metrics_with_all_windows(cluster)


def metrics_with_all_windows(cluster: Cluster) -> str:
    """The page of metrics, once it counts the windows of all clips: some seconds after they are finished."""
    address = f"http://127.0.0.1:{cluster.head_node.metrics_export_port}/metrics"
    request = Request(address, headers={"Authorization": f"Bearer {TOKEN}"})
    deadline = time.monotonic() + PATIENCE
    shown = ""
    while not re.search(rf"^ray_vidinpaint_windows_total.* {3 * WINDOWS}\.0$", shown, re.MULTILINE):
        assert time.monotonic() < deadline, shown[-3000:]
        time.sleep(1)
        with urlopen(request, timeout=10) as page:
            shown = page.read().decode()
    return shown


@pytest.mark.slow
def test_a_worker_that_is_killed(cluster: Cluster, source: Path, undisturbed: Path, tmp_path: Path) -> None:
    running = start(cluster, source, tmp_path / "out")
    os.kill(process_of(inpainted(tmp_path / "out", 3)[-1]), signal.SIGKILL)
    wait(running)
    assert len(events(tmp_path / "out", "lost")) == 1
    assert len(events(tmp_path / "out", "inpainted")) == 3 * WINDOWS
    same(tmp_path / "out", undisturbed)


@pytest.mark.slow
def test_a_driver_that_is_ended(cluster: Cluster, source: Path, undisturbed: Path, tmp_path: Path) -> None:
    """Twice: it is asked to end, then killed. No window that was stored is computed again."""
    out, before, stored = tmp_path / "out", 0, 0
    for ending, code in ((signal.SIGTERM, 130), (signal.SIGKILL, -9)):
        running = start(cluster, source, out)
        inpainted(out, before + 3)
        running.send_signal(ending)
        _, shown = running.communicate(timeout=60)
        assert running.returncode == code, shown
        stored_now, logged = stored_windows(out), len(events_so_far(out))
        assert stored_now - stored >= logged - before
        before, stored = logged, stored_now
    wait(start(cluster, source, out, workers=1))
    assert len(events_so_far(out)) - before == 3 * WINDOWS - stored
    same(out, undisturbed)


def stored_windows(out: Path) -> int:
    records = stable_records(out)  # the workers of a killed driver end after their current tasks
    finished = {path.stem for path in out.glob(".vidinpaint/done/*.json")}
    return WINDOWS * len(finished) + sum(path.parent.name not in finished for path in records)


@pytest.mark.slow
def test_a_node_that_is_lost(cluster: Cluster, source: Path, undisturbed: Path, tmp_path: Path) -> None:
    running = start(cluster, source, tmp_path / "out", workers=3)
    with workers_halted(tmp_path / "out", 3):  # a worker that has no task yet would not be missed
        cluster.remove_node(cluster.list_all_nodes()[-1], allow_graceful=False)
        until(lambda: events_so_far(tmp_path / "out", "lost") or running.poll() is not None)
    _, shown = running.communicate(timeout=120)
    if running.returncode == 0:
        assert len(events(tmp_path / "out", "lost")) >= 1
    else:  # all nodes have one address here, so the driver may have joined the lost one and end with it
        assert "Raylet is terminated" in shown
        wait(start(cluster, source, tmp_path / "out"))
    same(tmp_path / "out", undisturbed)
    cluster.add_node(num_cpus=1)


@pytest.mark.slow
def test_clips_that_fail_do_not_stop_the_others(cluster: Cluster, tmp_path: Path) -> None:
    source, out = tmp_path / "in", tmp_path / "out"
    clips(source, 10)
    manifest = listing(source, damage(source, [1, 3, 5, 7, 9]))
    options = [*QUICK, "--runner", "ray", "--address", cluster.address, "--workers", "2"]
    done = subprocess.run([sys.executable, "-m", "vidinpaint", "batch", str(manifest), "-o", str(out), *options],
                          capture_output=True, text=True, timeout=120, check=False)  # fmt: skip
    assert done.returncode == 4, done.stderr
    assert sum(line.startswith("  line ") for line in done.stderr.splitlines()) == 5
    assert len(list(out.glob("*.mp4"))) == 5


@pytest.mark.slow
def test_a_local_ray_for_one_clip(source: Path, tmp_path: Path) -> None:
    settings = {"plan": {"length": 12, "context": 4}}
    for runner in ("serial", "ray"):
        report = vidinpaint.inpaint(
            source / "00.mp4", MASK, tmp_path / f"{runner}.mp4", runner=runner, workers=2, settings=settings
        )
        assert (report.frames, report.runner) == (6 * WINDOWS, runner)
        assert report.checks
    assert decoded(tmp_path)["ray.mp4"] == decoded(tmp_path)["serial.mp4"]


@pytest.mark.slow
def test_relative_paths_are_those_of_the_driver(
    cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    clips(tmp_path / "in", 1)
    monkeypatch.chdir(tmp_path)  # the nodes were started elsewhere
    wait(start(cluster, Path("in"), Path("out"), workers=1))
    assert list(decoded(tmp_path / "out")) == ["00.mp4"]


@pytest.mark.slow
def test_windows_that_need_a_gpu_get_one(monkeypatch: pytest.MonkeyPatch) -> None:
    """Also where the other workers hold all cores. A fake GPU: Ray does not check the number that it is given."""
    monkeypatch.delenv("CUDA_VISIBLE_DEVICES")
    monkeypatch.setattr(
        "vidinpaint.execution.jobs.worker_options._own_resources", lambda: {"num_cpus": 1, "num_gpus": 1}
    )
    jobs = [job("learned", 6, frozenset({"gpu"})), job("plain", 3)]
    with open_pool(WorkerOptions("ray", 1, "local", gpus_per_worker=0.5), jobs, FAKE) as (pool, workers):
        assert workers == {"cpu": 1, "gpu": 2}
        assert [state.status for state in Scheduler(pool, workers).run(jobs)] == ["done", "done"]


@contextmanager
def odd_node(cluster: Cluster, **environment: str) -> Iterator[None]:
    """One more node, with two cores."""
    with patch.dict(os.environ, environment):
        node = cluster.add_node(num_cpus=2)
    try:
        yield
    finally:
        cluster.remove_node(node, allow_graceful=True)  # or it would still be listed for some seconds


def test_a_node_that_breaks_fails_no_clip(cluster: Cluster, tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    jobs = [job(str(tmp_path / str(number)), 2) for number in range(20)]
    factory = f"{FAKE}_that_fails_on_odd_nodes"
    with odd_node(cluster, ODD="1"), closing(RayPool(factory, cluster.address, check=check_after_failures)) as pool:
        assert {state.status for state in Scheduler(pool, {"cpu": 5}).run(jobs)} == {"done"}
    assert caplog.text.count("is left out: expected a disk, found none. Mount it.") == 1


@pytest.mark.slow
def test_a_node_that_gets_sigterm_finishes_its_task_and_ends(cluster: Cluster, tmp_path: Path) -> None:
    command = [sys.executable, "-m", "ray.scripts.scripts", "start", "--address", cluster.address, "--num-cpus=1"]
    environment = {**os.environ, "ODD": "1", "RAY_GRACEFUL_SHUTDOWN_DRAIN_TIMEOUT_S": "600"}
    seen: list[tuple[str, dict[str, Any]]] = []
    with closing(RayPool(f"{FAKE}_that_drains_odd_nodes", cluster.address)) as pool:
        node = subprocess.Popen([*command, "--block"], env=environment, stdout=subprocess.DEVNULL)
        try:
            (tmp_path / "node").write_text(str(node.pid))
            scheduler = Scheduler(pool, {"cpu": 4}, lambda event, **facts: seen.append((event, facts)))
            states = scheduler.run([job(str(tmp_path / str(number)), 2) for number in range(9)])
            node.wait(60)
        finally:
            node.kill()
    assert {state.status for state in states} == {"done"}
    (lost,) = (facts for event, facts in seen if event == "lost")
    assert (lost["why"], lost["clip"]) == ("its node is drained", None)


@pytest.mark.slow
def test_a_node_without_the_program_gets_no_more_workers(cluster: Cluster, tmp_path: Path) -> None:
    (tmp_path / "sitecustomize.py").write_text("import sys; sys.modules['vidinpaint'] = None")
    with odd_node(cluster, PYTHONPATH=str(tmp_path)), closing(RayPool(FAKE, cluster.address)) as pool:
        for _ in range(5):
            pool.start("cpu")
        seen: list[Event] = []

        def all_have_answered() -> bool:
            seen.extend(pool.events(1))
            return len(seen) >= 5

        until(all_have_answered)
        reasons = [event.why for event in seen if isinstance(event, WorkerDied)]
        assert len(reasons) == 2
        assert all("No module named" in why and "Traceback" not in why for why in reasons)
        pool.start("cpu")
        assert not any(pool.events(1) for _ in range(10))  # it waits for a core elsewhere


@pytest.mark.slow
def test_results_on_a_disk_that_no_node_shares(cluster: Cluster, tmp_path: Path) -> None:
    jobs, options = [job("one", 1)], WorkerOptions("ray", 3, cluster.address)
    with (
        open_pool(options, jobs, FAKE, written=str(tmp_path / "unseen")) as (pool, workers),
        pytest.raises(WorkerError, match=r"on the node .* as the driver sees it"),
    ):
        Scheduler(pool, workers, stall=PATIENCE).run(jobs)


@pytest.mark.slow
def test_a_driver_on_a_machine_that_is_no_node(cluster: Cluster, source: Path, tmp_path: Path) -> None:
    """As on a login node: the head answers, but the sockets of the nodes are not here."""
    sockets = Path(cluster.head_node.raylet_socket_name).parent
    command = ["unshare", "--mount", "sh", "-c", f'mount -t tmpfs none {sockets} && exec "$@"', "sh", sys.executable,
               "-m", "vidinpaint", "inpaint", str(source / "00.mp4"), "--mask", MASK, "-o", str(tmp_path / "out.mp4"),
               "--runner", "ray", "--address", cluster.address]  # fmt: skip
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert (done.returncode, len(done.stderr.splitlines())) == (2, 1), done.stderr
    assert "ray://HEAD:10001" in done.stderr


@pytest.mark.slow
def test_a_local_ray_has_no_more_workers_than_cores() -> None:
    with open_pool(WorkerOptions("ray", 1000, "local"), [job("one", 1)], FAKE) as (pool, workers):
        assert isinstance(pool, RayPool)
        assert workers["cpu"] == pool.resources()["CPU"] == machine_cores()


def test_a_port_of_something_else(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("vidinpaint.execution.runners.ray_connection.JOIN_TIMEOUT", 3)
    with socket.create_server(("127.0.0.1", 0)) as silent, pytest.raises(WorkerError, match="no head of Ray"):
        RayPool(FAKE, f"127.0.0.1:{silent.getsockname()[1]}")


@pytest.mark.slow
def test_no_gpu_and_no_cluster() -> None:
    jobs = [job("learned", 6, frozenset({"gpu"}))]
    with pytest.raises(SettingError, match="GPU"), open_pool(WorkerOptions("ray", 1, "local"), jobs, FAKE):
        pass
    with (
        pytest.raises(WorkerError, match="cluster that answers"),
        open_pool(WorkerOptions("ray", 1, "127.0.0.1:1"), jobs),
    ):
        pass
