"""`Job`: long work in a process of its own, so that the page stays responsive and cancelling really stops it."""

from __future__ import annotations

import multiprocessing
import signal
import threading
from collections.abc import Callable
from contextlib import suppress
from multiprocessing.connection import Connection
from time import monotonic
from typing import Any

from vidinpaint.core.errors import VidinpaintError, WorkerError
from vidinpaint.execution.runners.pipes import receive

STAGE_SECONDS = 0.5
GRACE = 10.0  # seconds in which a cancelled job removes its unfinished files
Work = Callable[..., Any]
"""A function of a module, called with keyword arguments and `progress`; arguments and result can be pickled."""


class SentProgress:
    """A `Progress` that sends every step to the process that started the job."""

    def __init__(self, connection: Connection) -> None:
        self._connection, self._next_stage = connection, 0.0
        self._lock = threading.Lock()  # several threads may compute

    def begin(self, task: str, total: int | None, unit: str = "frame") -> None:
        self.send("begin", (task, total, unit))

    def stage(self, name: str) -> None:
        now = monotonic()
        if name and now > self._next_stage:  # they may change many times a second
            self._next_stage = now + STAGE_SECONDS
            self.send("stage", name)

    def advance(self, count: int) -> None:
        self.send("advance", count)

    def end(self) -> None:
        """The next task, or the result, follows at once."""

    def send(self, event: str, value: Any) -> None:
        with self._lock:
            self._connection.send((event, value))


class Job:
    """Work that has been started.

    kind        what it is, for the page
    on_result   called in a thread with the result, or with the VidinpaintError that ended the work
    task, stage, done, total   the progress; total is None where it is unknown
    """

    def __init__(self, kind: str, work: Work, arguments: dict[str, Any], on_result: Callable[[Job, Any], None]) -> None:
        self.kind, self.task, self.stage, self.done = kind, "start", "", 0
        self.total: int | None = None
        self.is_cancelled = False
        context = multiprocessing.get_context("spawn")
        self._receiver, self._sender = context.Pipe(duplex=False)
        self._process = context.Process(target=_work, args=(self._sender, work, arguments))
        self._starting = threading.Lock()
        self._thread = threading.Thread(target=self._run, args=(on_result,), daemon=True)
        self._thread.start()

    @property
    def is_running(self) -> bool:
        return self._process.pid is not None and self._process.is_alive()

    def cancel(self) -> None:
        """Stop the process and wait until it has ended."""
        self.is_cancelled = True
        with self._starting:
            if self.is_running:
                self._process.terminate()
                self._process.join(GRACE)
            if self.is_running:
                self._process.kill()
        self._thread.join()

    def _run(self, on_result: Callable[[Job, Any], None]) -> None:
        """Start the process, which takes a second or more, and use its result."""
        with self._starting:
            if self.is_cancelled:
                return
            try:
                self._process.start()
                value = None
            except OSError as error:
                remedy = "Close other programs if memory is short, and try again."
                value = WorkerError("a new process", str(error.strerror).lower(), remedy)
            self._sender.close()
        value = value or self._received()
        if not self.is_cancelled:
            on_result(self, value)

    def _received(self) -> Any:
        """The result, or the error that ended the work."""
        event, value = "", None
        with suppress(EOFError, OSError):
            while event not in ("result", "error"):
                event, value = receive(self._receiver, self._process)
                if event == "begin":
                    self.task, self.total, self.done, self.stage = value[0], value[1], 0, ""
                elif event == "stage":
                    self.stage = value
                elif event == "advance":
                    self.done += value
        self._process.join()
        if event in ("result", "error"):
            return value
        remedy = "Close other programs if memory is short, and try again."
        return WorkerError("a process that finishes its work", f"one with exit code {self._process.exitcode}", remedy)


def _work(connection: Connection, work: Work, arguments: dict[str, Any]) -> None:
    """The process: does the work, and sends its progress and its result."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C ends the server, which then ends this process
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # cleans up
    progress = SentProgress(connection)
    try:
        progress.send("result", work(**arguments, progress=progress))
    except VidinpaintError as error:
        progress.send("error", error)
    except (KeyboardInterrupt, BrokenPipeError):
        pass
    except Exception as error:
        remedy = "Report it, with the command line that the page shows."
        progress.send("error", WorkerError("a result", f"{type(error).__name__}: {error}", remedy))
