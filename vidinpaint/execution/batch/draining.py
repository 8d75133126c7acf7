"""`draining_on_sigterm`: a batch that is asked to end finishes the windows that it has begun.

Kubernetes, Slurm, systemd and clouds that take a spot machine back send SIGTERM, and kill what still runs some time
later. Ctrl-C ends a batch at once, also meanwhile.
"""

import signal
from collections.abc import Iterator
from contextlib import contextmanager

from vidinpaint.execution.jobs.scheduler import Scheduler


@contextmanager
def draining_on_sigterm(scheduler: Scheduler, seconds: float) -> Iterator[None]:
    """Within this context, SIGTERM calls `Scheduler.drain`; for the main thread only."""
    before = signal.signal(signal.SIGTERM, lambda *_: scheduler.drain(seconds))
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, before)
