"""`in_threads` calls a function for many items at once, `stacked` and `frame_by_frame` make arrays of the results;
`few_at_once` does so for a stream of items; `alongside` computes one result meanwhile; `made_ahead` makes items before
they are asked for; `one_opencv_thread` makes OpenCV leave threads to the caller.

The threads are kept, since starting them would take longer than most calls do, of which a clip needs tens of thousands.
The calling thread works, too, and waits only for calls that have begun: so they may be nested.

OpenCV splits some pictures into as many stripes as it has threads, and the result depends on them. With one thread for
each call, and several calls at once, it is the same on every machine.
"""

import os
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import contextmanager
from functools import cache
from itertools import islice
from threading import Lock
from typing import TypeVar

import cv2
import numba
import numpy as np

from vidinpaint.numerics.shared_option import SharedOption

_Item = TypeVar("_Item")
_Result = TypeVar("_Result")
FEW = 4  # items of a stream that are held at a time
_OPENCV_THREADS = SharedOption(cv2.getNumThreads, cv2.setNumThreads, 1)


def in_threads(function: Callable[[_Item], _Result], items: Iterable[_Item]) -> list[_Result]:
    """What the function returns for each item, in order; the exception of the first item that fails is raised here.

    The calls run on as many threads as `numba.get_num_threads()` says, with one OpenCV thread each; they should spend
    their time without the interpreter.
    """
    with one_opencv_thread():
        return shared_out(function, items)


def few_at_once(function: Callable[[_Item], _Result], items: Iterator[_Item]) -> Iterator[_Result]:
    """As `in_threads`, for more items than memory would hold. No item is made while the function runs."""
    while results := in_threads(function, list(islice(items, FEW))):
        yield from results


def stacked(function: Callable[[_Item], np.ndarray], items: Iterable[_Item]) -> np.ndarray:
    """As `in_threads` for one item or more, with results of the same shape and type: they become one array."""
    return each_stacked(lambda item: [function(item)], list(items))[0]


def frame_by_frame(function: Callable[..., tuple[np.ndarray, ...]], *arrays: np.ndarray) -> tuple[np.ndarray, ...]:
    """What the function returns for arrays (T, ...), called for one frame (1, ...) at a time and joined again.

    Several threads work at once, and what is computed in between stays in the processor's own memory: with arrays of
    a whole window, most of the time would go into waiting for the machine's.
    """
    frames = [[array[t : t + 1] for array in arrays] for t in range(len(arrays[0]))]
    return each_stacked(lambda frame: [value[0] for value in function(*frame)], frames)


def each_stacked(function: Callable[[_Item], list[np.ndarray]], items: Sequence[_Item]) -> tuple[np.ndarray, ...]:
    """As `stacked`, for a function that returns several arrays.

    Each thread writes its results at once: joining them at the end would take twice the memory, and one thread.
    """
    results: list[np.ndarray] = []
    lock = Lock()

    def compute(number: int) -> None:
        values = function(items[number])
        with lock:
            results[:] = results or [np.empty((len(items), *value.shape), value.dtype) for value in values]
        for result, value in zip(results, values):
            result[number] = value

    in_threads(compute, range(len(items)))
    return tuple(results)


def copied(frames: np.ndarray) -> np.ndarray:
    """A copy of a large array (T, ...), made by all threads."""
    copy, parts = np.empty(frames.shape, frames.dtype), numba.get_num_threads()
    shared_out(lambda two: np.copyto(*two), zip(np.array_split(copy, parts), np.array_split(frames, parts)))
    return copy


@contextmanager
def alongside(function: Callable[[], _Result]) -> Iterator[Callable[[], _Result]]:
    """Calls the function in another thread while the context runs; gives a function that waits for its result.

    With one thread, or if no other has begun by then, the caller computes it. OpenCV has one thread for all inside.
    """
    threads = numba.get_num_threads()

    def compute() -> _Result:
        numba.set_num_threads(1)  # the caller keeps the others busy
        return function()

    with one_opencv_thread():
        if threads == 1:
            yield function
            return
        other = _submitted(compute)
        try:
            yield lambda: function() if other.cancel() else other.result()
        finally:
            if not other.cancel():
                wait([other])


def made_ahead(items: Iterator[_Item], count: int) -> Iterator[_Item]:
    """The same items, of which up to `count` are made in a thread of their own while the last one is used."""
    with ThreadPoolExecutor(1) as maker:
        made = deque(maker.submit(next, items) for _ in range(count))
        try:
            while True:
                try:
                    item = made.popleft().result()
                except StopIteration:
                    return
                yield item
                made.append(maker.submit(next, items))
        finally:
            for one in made:
                one.cancel()


def shared_out(function: Callable[[_Item], _Result], items: Iterable[_Item]) -> list[_Result]:
    """As `in_threads`, for functions that do not use OpenCV."""
    numbered = list(enumerate(items))
    waiting = iter(numbered)  # all threads take the next item from it
    results: dict[int, _Result] = {}
    errors: dict[int, Exception] = {}

    def work() -> None:
        try:
            for number, item in waiting:
                results[number] = function(item)
        except Exception as error:
            errors[number] = error
        finally:
            for _ in waiting:  # so that the others stop, too
                pass

    def help_out() -> None:
        numba.set_num_threads(threads)  # each thread has its own limit, which nested calls go by
        work()

    count, threads = len(numbered), numba.get_num_threads()
    helpers = [_submitted(help_out) for _ in range(min(threads, count) - 1)]
    try:
        work()
    finally:
        begun = [helper for helper in helpers if not helper.cancel()]
        wait(begun)
    for helper in begun:
        helper.result()
    try:
        if errors:
            raise errors[min(errors)]
    finally:
        errors.clear()  # in a cycle with this frame, they would keep the arrays of a window that ran out of memory
    return [results[number] for number in range(count)]


def _submitted(function: Callable[[], _Result]) -> Future[_Result]:
    """Ctrl-C may come when the pool has started a thread, and not yet noted it: Python would wait for that for ever."""
    pool = _pool(os.getpid())
    held = [function]  # the pool keeps what was cancelled until a thread wakes, and with it all arrays that it uses
    try:
        future = pool.submit(lambda: held.pop()())
    except BaseException:
        _pool.cache_clear()
        pool.shutdown(wait=False)
        raise
    future.add_done_callback(lambda _: held.clear())
    return future


@cache
def _pool(process: int) -> ThreadPoolExecutor:
    """The threads of a process; a forked one has none of its parent's."""
    return ThreadPoolExecutor(numba.config.NUMBA_NUM_THREADS)  # type: ignore[attr-defined]


@contextmanager
def one_opencv_thread() -> Iterator[None]:
    """OpenCV uses one thread inside; the number of threads is restored when the last one leaves."""
    with _OPENCV_THREADS.changed():
        yield
