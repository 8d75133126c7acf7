"""Work on several threads: the same values in the same order, and errors where they are asked for."""

import os
import subprocess
import sys
import threading
import weakref
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest

from vidinpaint.numerics.threads import FEW, _submitted, few_at_once, frame_by_frame, made_ahead, shared_out


def test_frame_by_frame_equals_one_call() -> None:
    rng = np.random.default_rng(0)
    frames, factor = rng.random((7, 5, 4, 3)), rng.random((7, 1, 1, 1))

    def both(frames: np.ndarray, factor: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        return frames * factor, frames.sum(-1)

    for one, whole in zip(frame_by_frame(both, frames, factor), both(frames, factor)):
        np.testing.assert_array_equal(one, whole)


def test_of_a_stream_only_few_items_are_made_before_their_results_are_taken() -> None:
    items = iter(range(11))
    results = few_at_once(lambda item: item or None, items)
    assert next(results) is None
    assert next(items) == FEW
    assert list(results) == [item for item in range(1, 11) if item != FEW]


def test_items_made_ahead_come_in_order_and_then_the_error() -> None:
    def items() -> Iterator[int]:
        yield from range(20)
        raise ValueError("broken")

    ahead = made_ahead(items(), 3)
    assert [next(ahead) for _ in range(20)] == [*range(20)]
    with pytest.raises(ValueError, match="broken"):
        next(ahead)


def test_no_more_items_are_made_than_asked_for_ahead() -> None:
    made = []

    def items() -> Iterator[int]:
        for number in range(100):
            made.append(number)
            yield number

    ahead = made_ahead(items(), 3)
    assert next(ahead) == 0
    ahead.close()  # type: ignore[attr-defined]
    assert len(made) <= 4


INTERRUPTED_START = """
import threading
from vidinpaint.numerics.threads import in_threads

def interrupted(thread, start=threading.Thread.start):
    threading.Thread.start = start
    start(thread)
    raise KeyboardInterrupt

threading.Thread.start = interrupted
try:
    in_threads(abs, [-1, -2])
except KeyboardInterrupt:
    print("interrupted")
"""


def test_a_program_ends_that_was_interrupted_while_it_started_a_thread() -> None:
    command, two_threads = [sys.executable, "-c", INTERRUPTED_START], {**os.environ, "NUMBA_NUM_THREADS": "2"}
    assert subprocess.check_output(command, env=two_threads, text=True, timeout=30) == "interrupted\n"


def test_work_that_no_thread_has_begun_keeps_no_array_alive(monkeypatch: pytest.MonkeyPatch) -> None:
    array, release = np.zeros(4), threading.Event()
    alive = weakref.ref(array)
    with ThreadPoolExecutor(1) as busy:
        busy.submit(release.wait)
        monkeypatch.setattr("vidinpaint.numerics.threads._pool", lambda _: busy)
        was_cancelled = _submitted(array.sum).cancel()
        del array
        is_freed = alive() is None
        release.set()
    assert was_cancelled
    assert is_freed


@pytest.mark.parametrize("late", [0, 1])
def test_the_error_of_the_first_item_is_raised_whichever_thread_has_it(late: int) -> None:
    """The calling thread takes item 0. If that passes, it goes on to item 2, while another one is still at item 1."""
    begun, failed = threading.Event(), threading.Event()

    def work(number: int) -> None:
        if number == 1:
            begun.set()
        begun.wait(2)
        if number == late:
            failed.wait(2)
        elif number > late:
            failed.set()
        if number >= late:
            raise ValueError(f"item {number}")

    with pytest.raises(ValueError, match=f"item {late}"):
        shared_out(work, range(3))
