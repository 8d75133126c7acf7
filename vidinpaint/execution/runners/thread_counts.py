"""`set_thread_counts`: how many threads the libraries of one worker start; one, if there is one worker per core."""

import os
import sys
from contextlib import AbstractContextManager

from threadpoolctl import ThreadpoolController, threadpool_limits

_VARIABLES = ("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "MKL_NUM_THREADS", "NUMBA_NUM_THREADS")


def set_thread_counts(threads: int) -> None:
    """Must be called first in a new process: some libraries read the count only once. Results do not depend on it."""
    for variable in _VARIABLES:
        if variable != "NUMBA_NUM_THREADS" or "numba" not in sys.modules:  # Numba refuses to change it later
            os.environ[variable] = str(threads)
    import cv2
    import numba

    threadpool_limits(threads, "blas")  # a spawned process has loaded NumPy already, with a thread for every core
    one_numpy_thread()
    cv2.setNumThreads(threads)
    available: int = numba.config.NUMBA_NUM_THREADS  # type: ignore[attr-defined]
    numba.set_num_threads(min(threads, available))
    torch = sys.modules.get("torch")
    if torch is not None:
        torch.set_num_threads(threads)


def one_numpy_thread() -> AbstractContextManager[object]:
    """From now on, or to the end of a `with` block; PyTorch keeps its own threads.

    Several would round some results differently, and spin after each product of matrices on cores that stages need.
    """
    limit: AbstractContextManager[object] = ThreadpoolController().select(prefix="libscipy_openblas").limit(limits=1)
    return limit
