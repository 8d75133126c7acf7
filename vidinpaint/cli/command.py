"""`Command`: prepares logging and signals for every command; `say`: prints lines for the user."""

import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from threading import Timer
from typing import Any, TextIO

import click
import cloup

NOTHING_WRITTEN = "nothing was written"
CONTINUES = "the same command continues where it stopped"


@dataclass
class State:
    """What `main` needs to know about a command that failed or was interrupted.

    verbose      whether to show the traceback of an error
    interrupted  the state after Ctrl-C, as the end of a sentence
    """

    verbose: bool = False
    interrupted: str = NOTHING_WRITTEN


class Command(cloup.Command):
    """A command; interrupted: the state after Ctrl-C, as the end of a sentence."""

    def __init__(self, *args: Any, interrupted: str = NOTHING_WRITTEN, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.interrupted = interrupted

    def invoke(self, ctx: click.Context) -> Any:
        import logging

        state = ctx.ensure_object(State)
        state.interrupted = self.interrupted
        logging.basicConfig(level=logging.INFO if state.verbose else logging.ERROR, format="%(levelname)s %(message)s")
        signal.signal(signal.SIGTERM, signal.default_int_handler)  # SIGTERM cleans up like Ctrl-C
        with interrupts_repeated():
            return super().invoke(ctx)


def _interrupt_soon() -> None:
    try:
        Timer(0.01, signal.raise_signal, [signal.SIGTERM]).start()
    except KeyboardInterrupt:  # on a busy machine it arrives before `start` has returned, and would be lost again
        _interrupt_soon()


@contextmanager
def interrupts_repeated() -> Iterator[None]:
    """Ctrl-C is raised again where Python would ignore it: in a call from C, as Numba makes while it loads a kernel."""
    others = sys.unraisablehook

    def hook(ignored: Any) -> None:
        if ignored.exc_type is KeyboardInterrupt:  # as SIGTERM, because background jobs ignore SIGINT
            _interrupt_soon()
        else:
            others(ignored)

    sys.unraisablehook = hook
    try:
        yield
    finally:
        sys.unraisablehook = others


def examples(*lines: str) -> str:
    """The last paragraph of a help page: command lines, one per line."""
    return "\b\nExamples:\n" + "\n".join(f"  {line}" for line in lines)


def say(text: str, stream: TextIO) -> None:
    """Write text and a line break."""
    stream.write(text + "\n")
