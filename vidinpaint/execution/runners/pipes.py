"""`receive`: the next message of another process, without waiting for one that has ended."""

from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from typing import Any


def receive(pipe: Connection, process: BaseProcess) -> Any:
    """Raises EOFError or OSError if none will come.

    The pipe alone does not tell: on Windows it stays open if the process has ended before it took its end.
    """
    wait([pipe, process.sentinel])
    if not pipe.poll():
        raise EOFError
    return pipe.recv()
