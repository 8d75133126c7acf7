"""Numba's cache on disk, with two changes: it gives no outdated kernel, and need not start the compiler.

Numba compiles a kernel again only when its own file has changed. After an upgrade, it would go on with the old version
of what it calls in other files, and of their constants.

Before it loads its first function, Numba imports all that it could compile, and SciPy if that is installed: most of a
second in every process. Kernels that allocate nothing need none of that.
"""

from functools import partial
from typing import Any

from vidinpaint.numerics.kernel_sources import source_digest


def with_own_loading(kernel: Any, allocates: bool) -> Any:
    """The same function of Numba; allocates: whether it uses Numba's run-time library.

    Numba has no public way to do this: with a version that is built otherwise, the kernel is loaded as usual.
    """
    cache: Any = getattr(kernel, "_cache", None)
    if hasattr(cache, "_load_overload") and hasattr(cache, "_cache_file"):
        load = cache.load_overload if allocates else cache._load_overload
        cache.load_overload = partial(_loaded, kernel, load)
    return kernel


def _loaded(kernel: Any, load: Any, signature: Any, context: Any) -> Any:
    """None where it has to be compiled. Only now is all defined that the kernel names."""
    kernel._cache._cache_file._source_stamp = source_digest(kernel.py_func)
    try:
        return load(signature, context)
    except PermissionError:  # on Windows, while another process replaces the file
        return None
