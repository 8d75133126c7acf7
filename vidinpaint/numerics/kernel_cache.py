"""`quickly_loaded`: a compiled kernel comes from Numba's cache on disk without starting the compiler.

Before it loads its first function, Numba imports all that it could compile, and SciPy if that is installed: most of a
second in every process. Kernels that allocate nothing need none of that.
"""

from functools import partial
from typing import Any


def quickly_loaded(kernel: Any) -> Any:
    """The same function of Numba, which must not use its run-time library.

    Numba has no public way to do this: with a version that is built otherwise, the kernel is loaded as usual.
    """
    cache = getattr(kernel, "_cache", None)
    if cache is not None and hasattr(cache, "_load_overload"):
        cache.load_overload = partial(_loaded, cache)
    return kernel


def _loaded(cache: Any, signature: Any, context: Any) -> Any:
    """None where it has to be compiled."""
    try:
        return cache._load_overload(signature, context)
    except PermissionError:  # on Windows, while another process replaces the file
        return None
