"""An interrupt that arrives in a call from C still ends the command."""

import ctypes
import time

import pytest

from vidinpaint.cli.command import Command


def test_it_is_raised_again() -> None:
    def interrupted() -> None:
        raise KeyboardInterrupt

    def work() -> None:
        ctypes.CFUNCTYPE(None)(interrupted)()
        for _ in range(1000):
            time.sleep(0.01)

    command = Command("work", callback=work)
    with pytest.raises(KeyboardInterrupt):
        command.invoke(command.make_context("work", []))
