"""`receive` gives what a process has sent, and does not wait for one that has ended."""

import multiprocessing

import pytest

from vidinpaint.execution.runners.pipes import receive


def test_the_end_of_a_process_is_noticed_although_its_pipe_stays_open() -> None:
    context = multiprocessing.get_context("spawn")
    receiver, sender = context.Pipe(duplex=False)
    process = context.Process(target=sender.send, args=("last words",))
    process.start()
    process.join()
    assert receive(receiver, process) == "last words"
    with pytest.raises(EOFError):
        receive(receiver, process)
