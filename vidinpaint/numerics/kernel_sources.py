"""`source_digest`: one value for all that is compiled into a kernel, from whichever files it comes."""

import hashlib
import inspect
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from types import CodeType, FunctionType

import numpy as np

_CONSTANT = (int, float, str, tuple, np.generic)


@cache
def source_digest(function: FunctionType) -> bytes:
    """SHA-256 of the function's file, of the constants that it names, and in turn of the kernels that it names."""
    digest = hashlib.sha256(_common_digest() + _file_digest(Path(function.__code__.co_filename)))
    for name in _names(function.__code__):
        value = function.__globals__.get(name)
        called = inspect.getattr_static(value, "py_func", function)
        if called is not function:
            digest.update(source_digest(called))
        elif isinstance(value, type):
            digest.update(repr(getattr(value, "_fields", value)).encode())  # a named tuple
        elif isinstance(value, np.ndarray):
            digest.update(value.tobytes())
        elif isinstance(value, _CONSTANT):
            digest.update(repr(value).encode())
    return digest.digest()


def _names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for nested in code.co_consts:
        if isinstance(nested, CodeType):
            yield from _names(nested)


@cache
def _common_digest() -> bytes:
    """Of what kernels use without naming it: the compiler's options, and the operators of vectors."""
    folder = Path(__file__).parent
    return b"".join(map(_file_digest, [folder / "kernels.py", *sorted(folder.glob("simd/*.py"))]))


@cache
def _file_digest(path: Path) -> bytes:
    """Empty without such a file, as for a kernel in a notebook."""
    return hashlib.sha256(path.read_bytes()).digest() if path.is_file() else b""
