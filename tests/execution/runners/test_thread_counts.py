"""A worker's libraries keep to its threads, also those that were loaded before it could set any variable."""

import subprocess
import sys

WORKER = """
import numpy
from threadpoolctl import threadpool_info, threadpool_limits
from vidinpaint.execution.runners.thread_counts import set_thread_counts

threadpool_limits(3, "blas")
set_thread_counts(1)
print(max((library["num_threads"] for library in threadpool_info() if library["user_api"] == "blas"), default=1))
"""


def test_numpy_that_is_loaded_already_gets_one_thread() -> None:
    assert subprocess.check_output([sys.executable, "-c", WORKER], text=True).strip() == "1"
