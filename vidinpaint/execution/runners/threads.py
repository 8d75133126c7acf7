"""`run_threads`: the default runner for one clip, which reads, computes and writes windows at the same time.

    read --[one window]--> compute --[one window]--> write

It holds a fixed number of windows in memory, for a clip of any length. Pixels are the same as with `run_serial`: the
phases overlap in time, but the windows stay in order.
"""

from collections.abc import Callable
from queue import Empty, Full, Queue
from threading import Event, Thread
from typing import Any

from vidinpaint.core.machine_cores import machine_cores
from vidinpaint.core.window import Window
from vidinpaint.execution.runners.serial import run_serial
from vidinpaint.execution.runners.window_run import LARGE_WINDOW, WindowRun

POLL_INTERVAL = 0.1  # seconds between checks whether another phase has failed
HUGE_CROPS, HUGE_FRAMES = 30_000_000, 100_000_000
"""Pixels of a window beside which the next one is not read: that takes a few per cent of the time of computing it."""
FEW_CORES, LARGE_FRAME = 2, 900_000
"""So few cores are kept busy by each phase alone: with frames of so many pixels, or a `LARGE_WINDOW`, two phases at
once only took more memory."""


class _Stopped(Exception):
    """Another phase has failed."""


def run_threads(run: WindowRun) -> None:
    """Read, compute and write every window of the run, each in a thread of its own; but see `FEW_CORES`."""
    if _takes_turns(run):
        return run_serial(run)
    windows = run.windows
    stop = Event()
    failures: list[BaseException] = []
    to_compute: Queue[Any] = Queue(1)
    to_write: Queue[Any] = Queue(1)

    def read() -> None:
        for window in windows:
            _put(to_compute, stop, run.read(window))
            while is_busy(window) and not stop.wait(POLL_INTERVAL / 10):
                pass

    def is_busy(last: Window) -> bool:
        """A second window that waits would only take memory; so would one beside a window that takes very much."""
        info = run.values["reader"].info
        pixels = info.width * info.height * (last.read_stop - last.read_start)
        is_huge = last.crop_pixels > HUGE_CROPS or pixels > HUGE_FRAMES
        return bool(to_compute.unfinished_tasks) if is_huge else to_compute.full()

    def write() -> None:
        for _ in windows:
            run.write(_take(to_write, stop))

    reading, writing = (Thread(target=_guarded, args=(phase, stop, failures), daemon=True) for phase in (read, write))
    reading.start()
    writing.start()
    try:
        for _ in windows:
            # no variable holds the values: they are large, and are freed as soon as they are written
            _put(to_write, stop, run.compute(_take(to_compute, stop)))
            to_compute.task_done()
        while writing.is_alive():
            writing.join(POLL_INTERVAL)  # a wait without a timeout would delay Ctrl-C
    except _Stopped:
        pass
    finally:
        stop.set()
        reading.join()
        writing.join()
    if failures:
        raise failures[0]


def _takes_turns(run: WindowRun) -> bool:
    info = run.values["reader"].info
    has_large_crops = any(window.crop_pixels > LARGE_WINDOW for window in run.windows)
    return (info.width * info.height >= LARGE_FRAME or has_large_crops) and machine_cores() <= FEW_CORES


def _guarded(phase: Callable[[], None], stop: Event, failures: list[BaseException]) -> None:
    """Run a phase; if it raises, keep the exception for the main thread and stop the other phases."""
    try:
        phase()
    except _Stopped:
        pass
    except BaseException as error:
        failures.append(error)
        stop.set()


def _put(queue: "Queue[Any]", stop: Event, values: Any) -> None:
    while True:
        try:
            return queue.put(values, timeout=POLL_INTERVAL)
        except Full:
            if stop.is_set():
                raise _Stopped from None


def _take(queue: "Queue[Any]", stop: Event) -> Any:
    while True:
        try:
            return queue.get(timeout=POLL_INTERVAL)
        except Empty:
            if stop.is_set():
                raise _Stopped from None
