"""Workers for `ray_cases.py` that inpaint nothing; some behave otherwise on a node with ODD in its environment."""

import os
import signal
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from tests.execution.jobs.fake_pool import inpainting
from vidinpaint.core.errors import ClipError, WorkerError
from vidinpaint.execution.jobs.worker import Failed, Task

FAKE = "tests.execution.runners.fake_workers:make_fake"
PATIENCE = 180  # seconds: a busy machine starts workers slowly


def until(reached: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not reached():
        assert time.monotonic() < deadline
        time.sleep(0.01)


def make_fake() -> Any:
    """A worker that checks on which kind of machine it runs."""
    import ray

    gpus = bool(ray.get_gpu_ids())

    def work(task: Task) -> Any:
        assert gpus == (task.kind == "inpaint" and bool(task.job.needs)), "on the wrong machine"
        return inpainting(0, task)

    return work


def make_fake_that_fails_on_odd_nodes() -> Any:
    """Elsewhere it is slow, until an odd node has had a task."""

    def work(task: Task) -> Any:
        tried = Path(task.job.work).with_name("tried")
        if "ODD" in os.environ:
            tried.touch()
            return Failed(ClipError("a clip", "none", ""))
        until(tried.exists)
        return inpainting(0, task)

    return work


def check_after_failures(answer: object) -> None:
    if isinstance(answer, Failed):
        raise WorkerError("a disk", "none", "Mount it.")


def make_fake_that_drains_odd_nodes() -> Any:
    """There, the first task sends SIGTERM to its node, and takes a while; elsewhere none ends before that."""

    def work(task: Task) -> Any:
        node = Path(task.job.work).with_name("node")
        if "ODD" in os.environ:
            os.kill(int(node.read_text()), signal.SIGTERM)
            time.sleep(3)
            node.unlink()  # a second task there would fail
        until(lambda: not node.exists())
        return inpainting(0, task)

    return work
