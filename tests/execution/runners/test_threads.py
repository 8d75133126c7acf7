"""The next window is read while one is computed, unless their frames take much memory."""

from threading import Event
from types import SimpleNamespace
from typing import Any

import pytest

from vidinpaint.core.window import Box, Window
from vidinpaint.execution.runners import threads
from vidinpaint.execution.runners.threads import run_threads


@pytest.mark.parametrize(("width", "height", "ahead"), [(854, 480, True), (1280, 720, False)])
def test_only_small_frames_are_read_ahead(
    monkeypatch: pytest.MonkeyPatch, width: int, height: int, ahead: bool
) -> None:
    monkeypatch.setattr(threads, "machine_cores", lambda: 8)
    read, was_read, written = [Event(), Event()], [], []

    def compute(index: int) -> int:
        was_read.append(read[1].wait(60 if ahead else 0.2))
        return index

    run: Any = SimpleNamespace(
        windows=[Window(index, 0, 0, 120, 0, 136, (Box(0, 0, 99, 99),)) for index in range(2)],
        values={"reader": SimpleNamespace(info=SimpleNamespace(width=width, height=height))},
        read=lambda window: read[window.index].set() or window.index,
        compute=compute,
        write=written.append,
    )
    run_threads(run)
    assert (was_read, written) == ([ahead, True], [0, 1])


@pytest.mark.parametrize(
    ("cores", "lines", "side", "in_turn"),
    [(2, 720, 99, True), (8, 1080, 400, False), (2, 480, 99, False), (2, 480, 400, True)],
)
def test_large_frames_and_crops_take_turns_on_few_cores(
    monkeypatch: pytest.MonkeyPatch, cores: int, lines: int, side: int, in_turn: bool
) -> None:
    serial: list[Any] = []
    monkeypatch.setattr(threads, "machine_cores", lambda: cores)
    monkeypatch.setattr(threads, "run_serial", serial.append)
    reader = SimpleNamespace(info=SimpleNamespace(width=lines * 16 // 9, height=lines))
    windows = [Window(0, 0, 0, 120, 0, 120, (Box(0, 0, side, side),))]
    run: Any = SimpleNamespace(windows=windows, values={"reader": reader}, read=id, compute=id, write=id)
    run_threads(run)
    assert bool(serial) == in_turn
