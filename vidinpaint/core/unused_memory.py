"""`return_unused_memory`: what the program has freed goes back to the system.

The C library of Linux keeps freed blocks of up to 32 MB for the thread that had them. Single frames are that small, and
whole windows are not, so they cannot reuse them: at 1920 x 1080, up to 1 GB lay idle.
"""

import ctypes
import sys

_TRIM = getattr(ctypes.CDLL(None), "malloc_trim", None) if sys.platform == "linux" else None


def return_unused_memory() -> None:
    """Does nothing where the C library has no such function."""
    if _TRIM:
        _TRIM(ctypes.c_size_t(0))
