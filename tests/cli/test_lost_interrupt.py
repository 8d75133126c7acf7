"""An interrupt that arrives in a call from C still ends the command."""

import ctypes
import time
from threading import Timer

import pytest

from vidinpaint.cli.command import Command


@pytest.mark.parametrize("delay", [0.0, 0.2], ids=["idle machine", "busy machine"])
def test_it_is_raised_again(delay: float, monkeypatch: pytest.MonkeyPatch) -> None:
    start, delays = Timer.start, iter([delay])

    def start_slowly(timer: Timer) -> None:
        start(timer)
        if seconds := next(delays, 0.0):
            time.sleep(seconds)

    monkeypatch.setattr(Timer, "start", start_slowly)

    def interrupted() -> None:
        raise KeyboardInterrupt

    def work() -> None:
        ctypes.CFUNCTYPE(None)(interrupted)()
        for _ in range(1000):
            time.sleep(0.01)

    command = Command("work", callback=work)
    with pytest.raises(KeyboardInterrupt):
        command.invoke(command.make_context("work", []))
