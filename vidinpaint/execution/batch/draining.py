"""`draining_on_sigterm`: a batch that is asked to end finishes the windows that it has begun.

Kubernetes, Slurm, systemd and clouds that take a spot machine back send SIGTERM, and kill what still runs some time
later. Ctrl-C ends a batch at once, also meanwhile.
"""

import signal
from collections.abc import Iterator
from contextlib import contextmanager

from vidinpaint.execution.jobs.scheduler import Scheduler
from vidinpaint.execution.runners.ray_pool import RayPool
from vidinpaint.execution.runners.worker_pool import WorkerPool


@contextmanager
def draining_on_sigterm(scheduler: Scheduler, pool: WorkerPool, seconds: float) -> Iterator[None]:
    """Within this context, SIGTERM calls `Scheduler.drain`; for the main thread only.

    Not for 0 seconds, nor on a Ray that we have started: that gets our group's signal too, and then never answers.
    """
    if not seconds or (isinstance(pool, RayPool) and pool.address == "local"):
        yield
        return
    before = signal.signal(signal.SIGTERM, lambda *_: scheduler.drain(seconds))
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, before)
