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
FIT = """
import sys, zlib
import numpy as np
from vidinpaint.execution.runners.thread_counts import set_thread_counts
from vidinpaint.numerics.smooth_fit import smooth_fit

set_thread_counts(int(sys.argv[1]))
pictures = np.random.default_rng(0).random((50, 128, 128, 4), np.float32)
print(zlib.crc32(np.stack([smooth_fit(one[..., :3], one[..., 3] ** 4, 3.0) for one in pictures]).tobytes()))
"""


def test_numpy_that_is_loaded_already_gets_one_thread() -> None:
    assert subprocess.check_output([sys.executable, "-c", WORKER], text=True).strip() == "1"


def test_linear_algebra_rounds_alike_in_workers_of_one_thread_and_of_two() -> None:
    assert len({subprocess.check_output([sys.executable, "-c", FIT, threads]) for threads in "12"}) == 1
