"""How numeric kernels are compiled, and how they are run on several threads.

Numba's own threads (`parallel=True`) multiply the time it takes to compile a kernel, and the first run on a machine
waits for that. So kernels are compiled for one thread and work on a range of their items. `run_in_ranges` runs the
ranges in parallel on as many threads as `numba.get_num_threads()` says. To keep compiling quick, a kernel

- gets its output as an argument instead of allocating arrays, which only an `allocating_kernel` can do,
- sees the same types at every call, whoever calls it, so that it is compiled once; np.int64(1) instead of 1, for which
  Numba compiles a function of its own,
- calls each inner function in one place, since every call is compiled again,
- leaves sorting, assignment to slices and other array operations to NumPy, outside of the kernel.

Where the compiler finds no vector instructions by itself, `simd` has them.
"""

from collections.abc import Callable
from typing import Any

import numba
import numpy as np

from vidinpaint.numerics.kernel_cache import with_cache
from vidinpaint.numerics.threads import shared_out

RANGES = 4
"""Ranges per thread: more than one, since some ranges take longer than others."""

_OPTIONS: dict[str, Any] = {"nogil": True, "error_model": "numpy", "no_cfunc_wrapper": True}
_VIEWS = {"_nrt": False}
"""References to arrays are not counted: kernels take views in their innermost loops, and all threads would wait for the
same counters."""


def _decorator(allocates: bool = False, **options: Any) -> Callable[[Callable[..., Any]], Any]:
    options |= _OPTIONS if allocates else _OPTIONS | _VIEWS
    return lambda function: with_cache(numba.njit(function, **options), allocates)


kernel = _decorator()
"""Decorator of a kernel: compiled at the first call, then kept in Numba's cache; runs without the interpreter."""

_INLINED = {"no_cpython_wrapper": True, "forceinline": True}
inner = _decorator(**_INLINED, fastmath=False)
"""Decorator of a function that only kernels call, of which it becomes a part. It must not return arrays.

Left to itself, Numba would give it the rounding of whichever caller is compiled first, for all of them."""

_REORDERED: dict[str, Any] = {"fastmath": {"reassoc", "contract"}}
vector_kernel = _decorator(**_REORDERED)
"""As `kernel`, but sums may be reordered, which vector instructions need: processors differ in the rounding."""

vector_inner = _decorator(**_INLINED, **_REORDERED)
"""As `inner`, for a `vector_kernel`."""

allocating_kernel = _decorator(allocates=True)
"""Decorator of a kernel that allocates or returns arrays, or asks for the sum, minimum ... of one: slower where it
takes many views."""


@inner
def squared(value):  # type: ignore[no-untyped-def]
    """For vector kernels, instead of `**`: Numba compiles that once, with the rounding of its first caller."""
    return value * value


def read_only(array: np.ndarray) -> np.ndarray:
    """The array, contiguous and not writable: a kernel that only reads it is then compiled once for all callers."""
    view = np.ascontiguousarray(array).view()
    view.setflags(write=False)
    return view


def run_in_ranges(function: Callable[..., None], count: int, *arguments: Any) -> None:
    """Call function(start, stop, *arguments) for ranges that together are 0 to count, on several threads.

    function   a kernel, or anything else that spends its time without the interpreter; ranges may run in any order
               and at the same time, so what it writes for one item must not be read for another
    count      items, 0 or more

    An exception of any call is raised here.
    """
    if count == 1:
        return function(0, 1, *arguments)
    step = -(-count // (RANGES * numba.get_num_threads())) or 1
    shared_out(lambda start: function(start, min(start + step, count), *arguments), range(0, count, step))
