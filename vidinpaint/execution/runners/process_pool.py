"""`ProcessPool`: workers are processes of this machine."""

import logging
import multiprocessing
import signal
from contextlib import suppress
from dataclasses import dataclass, field
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from typing import Any

from vidinpaint.execution.runners.pipes import receive
from vidinpaint.execution.runners.thread_counts import set_thread_counts
from vidinpaint.execution.runners.worker_pool import Event, Ready, Reply, WorkerDied, WorkerFactory, make_callable

KILLED = -9  # exit code: SIGKILL, which Linux sends to the largest process where memory is used up


@dataclass
class ProcessPool:
    """Each worker is a process behind a pipe; it ends after its current task if this process ends.

    factory   makes the callable in each worker
    threads   number of threads that the libraries of one worker start
    """

    factory: WorkerFactory
    threads: int = 1
    _workers: dict[int, tuple[BaseProcess, Connection]] = field(default_factory=dict)
    _started: int = 0

    def start(self, kind: str) -> int:
        context = multiprocessing.get_context("spawn")  # threads of codecs do not survive a fork
        pipe, worker_pipe = context.Pipe()
        process = context.Process(target=_serve, args=(worker_pipe, self.factory, self.threads), daemon=True)
        process.start()
        worker_pipe.close()
        self._started += 1
        self._workers[self._started] = process, pipe
        return self._started

    def submit(self, worker: int, task: Any) -> None:
        with suppress(OSError):  # the worker has just died; `events` reports that
            self._workers[worker][1].send(task)

    def events(self, timeout: float) -> list[Event]:
        signs = {worker: (pipe, process.sentinel) for worker, (process, pipe) in self._workers.items()}
        ready = wait([sign for own in signs.values() for sign in own], timeout) if signs else []
        return [self._event(worker) for worker, own in signs.items() if any(sign in ready for sign in own)]

    def _event(self, worker: int) -> Event:
        process, pipe = self._workers[worker]
        try:
            kind, value = receive(pipe, process)
        except (EOFError, OSError):
            del self._workers[worker]
            process.join(5)
            pipe.close()
            if process.exitcode == KILLED:
                return WorkerDied(worker, "its process was killed, as happens where memory is short", True)
            return WorkerDied(worker, f"its process ended with code {process.exitcode}")
        return Ready(worker) if kind == "ready" else Reply(worker, value)

    def kill(self, worker: int) -> None:
        if worker in self._workers:
            process, pipe = self._workers.pop(worker)
            process.kill()
            process.join()
            pipe.close()

    def close(self) -> None:
        for worker in list(self._workers):
            self.kill(worker)


def _serve(pipe: Connection, factory: WorkerFactory, threads: int) -> None:
    """The loop of a worker process, until its pipe is closed."""
    for number in (signal.SIGINT, signal.SIGTERM):  # sent to a whole group, they are for the process that submits tasks
        signal.signal(number, signal.SIG_IGN)
    logging.basicConfig(level=logging.ERROR)  # what a user should know is in the reports
    set_thread_counts(threads)
    call = make_callable(factory)
    pipe.send(("ready", None))
    while True:
        try:
            task = pipe.recv()
        except EOFError:
            return
        reply = call(task)
        try:
            pipe.send(("reply", reply))
        except OSError:  # the receiver has ended; stored windows remain
            return
