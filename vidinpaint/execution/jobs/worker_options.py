"""`WorkerOptions`: which workers to use, and how many; `open_pool` opens the pool for some jobs."""

import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from vidinpaint.core.errors import SettingError
from vidinpaint.core.machine_cores import machine_cores
from vidinpaint.core.machine_memory import free_memory, machine_memory
from vidinpaint.core.settings import choose
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.node_requirements import NodeRequirements
from vidinpaint.execution.jobs.scheduler import STALL
from vidinpaint.execution.runners.process_pool import ProcessPool
from vidinpaint.execution.runners.ray_pool import RayPool
from vidinpaint.execution.runners.worker_pool import WorkerFactory, WorkerPool
from vidinpaint.planning.windows import FREE_SHARE

POOLS = ("processes", "ray")
KINDS = ("gpu",)
DRAIN = 25.0  # seconds; Kubernetes and Slurm kill after 30, unless they are told otherwise
MEMORY_OF_A_WORKER = 1 / FREE_SHARE  # relative to the limit of its windows, or they would be planned shorter
WORKER = "vidinpaint.execution.jobs.worker:Worker"


@dataclass(frozen=True)
class WorkerOptions:
    """Which workers compute the windows. Raises SettingError.

    runner           "processes" (of this machine) or "ray"
    workers          number of workers, 0 to 100000; 0: one per core of the machine or the cluster, as memory allows.
                     Without a cluster there are never more than cores
    address          address of Ray, see `vidinpaint.execution.runners.ray_pool.RayPool`; empty: RAY_ADDRESS if set,
                     else "local"
    gpus_per_worker  GPUs per worker for stages that need one, above 0 and at most 64; all GPUs are used
    stall            seconds without an answer after which a worker is replaced, at least 1
    drain            seconds for which a batch waits for running tasks after SIGTERM, 0 to 86400
    """

    runner: str = "processes"
    workers: int = 0
    address: str = ""
    gpus_per_worker: float = 1.0
    stall: float = STALL
    drain: float = DRAIN

    def __post_init__(self) -> None:
        if self.runner not in POOLS:
            raise SettingError("a runner with workers", repr(self.runner), choose(self.runner, POOLS))
        if not 0 <= self.workers <= 100_000:
            raise SettingError("0 to 100000 workers", str(self.workers), "Leave it out for one per core.")
        if not 0 < self.gpus_per_worker <= 64:
            actual = str(self.gpus_per_worker)
            raise SettingError("more than 0 and at most 64 GPUs per worker", actual, "Try 1, or 0.5.")
        if not self.stall >= 1:
            raise SettingError("a stall time of at least 1 s", f"{self.stall:g}", "Allow more than one window takes.")
        if not 0 <= self.drain <= 86_400:
            raise SettingError("0 to 86400 s to drain", f"{self.drain:g}", "Give less than passes until SIGKILL.")


def check_devices(jobs: Sequence[Job], runner: str) -> None:
    """Raise SettingError if a job names a GPU that does not exist; not on Ray, whose nodes may have one."""
    if runner != "ray":
        for job in {(job.pipeline, repr(job.settings)): job for job in jobs if job.needs}.values():
            job.graph().check_devices()


@contextmanager
def open_pool(
    options: WorkerOptions, jobs: Sequence[Job], factory: WorkerFactory = WORKER, written: str = ""
) -> Iterator[tuple[WorkerPool, dict[str, int]]]:
    """The pool, and the number of workers per kind to start in it; the pool is closed at the end.

    written  place of a file that this process has written beside the results; nodes that do not see it are left out
    """
    needs = {need for job in jobs for need in job.needs}
    for need in sorted(needs.difference(KINDS)):
        raise SettingError(f"stages that need one of: {', '.join(KINDS)}", repr(need), "Correct the stage's `needs`.")
    pool: ProcessPool | RayPool
    if options.runner == "ray":
        pool = _ray_pool(options, jobs, factory, written)
        available = pool.resources()
    else:
        memory = free_memory() or machine_memory()
        pool, available = ProcessPool(factory), {"CPU": float(machine_cores()), "memory": float(memory)}
    try:
        workers = {"cpu": options.workers or _affordable(available, jobs)}
        if isinstance(pool, ProcessPool) or pool.address == "local":  # more would take turns, and each is slow to start
            workers["cpu"] = min(workers["cpu"], machine_cores())
        if isinstance(pool, RayPool) and "gpu" in needs:  # processes share the GPU of their machine, as threads do
            workers["gpu"] = int(available.get("GPU", 0) / options.gpus_per_worker)
            if not workers["gpu"]:
                actual = f"{available.get('GPU', 0):g} GPUs with {options.gpus_per_worker:g} per worker"
                raise SettingError("a GPU for stages that need one", actual, "Use a cluster with GPUs, or device=cpu.")
        yield pool, workers
    finally:
        pool.close()


def _ray_pool(options: WorkerOptions, jobs: Sequence[Job], factory: WorkerFactory, written: str) -> RayPool:
    address = options.address or os.environ.get("RAY_ADDRESS") or "local"
    if address == "local":
        return RayPool(factory, address, options.gpus_per_worker, options=_own_resources())
    is_outside = "://" in address  # such a driver may well be a laptop with other packages
    check = NodeRequirements.of(jobs, written, same_program=not is_outside)
    return RayPool(factory, address, options.gpus_per_worker, check=check)


def _affordable(available: Mapping[str, float], jobs: Sequence[Job]) -> int:
    """One worker per core, or fewer where their windows would not fit into memory; resources as Ray names them."""
    workers = int(available.get("CPU", 1))
    window = max((float(job.settings.get("plan", {}).get("memory", 0)) for job in jobs), default=0)
    if available.get("memory") and window:
        workers = min(workers, int(available["memory"] / (MEMORY_OF_A_WORKER * window * 1e6)))
    return max(1, workers)


def _own_resources() -> dict[str, int]:
    """Options of a Ray that we start ourselves."""
    return {"num_cpus": machine_cores()}
