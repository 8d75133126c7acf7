"""`with_cache`: keeps a compiled kernel on disk, where Numba would, but in a file that can be checked by itself.

Numba's own cache

- compiles a kernel again only when its own file has changed, not what it calls in other files, nor their constants;
- writes its index before the code. A process that is killed in between, or a full disk, leaves the old code under the
  new entry; and two types of processors that share a disk can take the same file;
- ends the run if a file is damaged or no folder may be written, and ignores what was compiled into a read-only image;
- imports all that Numba could compile, and SciPy, before it loads anything: most of a second in every process. Kernels
  that allocate nothing need none of that.
"""

import hashlib
import os
import pickle
import sys
import uuid
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from types import FunctionType
from typing import Any

import llvmlite
import numba
from numba.core.caching import FunctionCache, NullCache
from numba.core.compiler import CompileResult
from numba.core.serialize import dumps

from vidinpaint.numerics.kernel_sources import source_digest

_VERSIONS = (sys.implementation.cache_tag, numba.__version__, llvmlite.__version__)
_SEAL = hashlib.sha256().digest_size  # bytes at the start of a file


def with_cache(kernel: Any, allocates: bool) -> Any:
    """The same function of Numba; allocates: whether it uses Numba's run-time library.

    Numba has no public way to do this: with a version that is built otherwise, the kernel gets the usual cache.
    """
    if hasattr(kernel, "_cache") and hasattr(CompileResult, "_reduce") and hasattr(CompileResult, "_rebuild"):
        kernel._cache = _Cache(kernel.py_func, allocates)
    elif hasattr(kernel, "enable_caching"):  # not with NUMBA_DISABLE_JIT
        kernel.enable_caching()
    return kernel


class _Cache(NullCache):  # type: ignore[misc]
    """One file for each signature of a function and each type of processor."""

    def __init__(self, function: FunctionType, allocates: bool) -> None:
        self._function, self._allocates = function, allocates

    def load_overload(self, signature: Any, context: Any) -> Any:
        """None where it has to be compiled."""
        for folder in filter(None, (self._writable, self._installed)):
            try:
                content = (folder / self._name(signature, context.codegen())).read_bytes()
            except OSError:
                continue
            seal, body = content[:_SEAL], content[_SEAL:]
            if seal == self._seal(body) and (stored := pickle.loads(body))[0] == signature:
                if self._allocates:
                    context.refresh()
                return CompileResult._rebuild(context, *stored[1])
        return None

    def save_overload(self, signature: Any, compiled: Any) -> None:
        """Where that fails, the next run compiles again."""
        if not self._writable or compiled.library.has_dynamic_globals:  # addresses hold in this process only
            return
        body, unfinished = dumps((signature, compiled._reduce())), self._writable / f"{uuid.uuid4().hex}.tmp"
        with suppress(OSError):
            try:
                unfinished.write_bytes(self._seal(body) + body)
                unfinished.replace(self._writable / self._name(signature, compiled.codegen))
            finally:
                unfinished.unlink(missing_ok=True)

    @cached_property
    def _writable(self) -> Path | None:
        """The folder that Numba chooses: in NUMBA_CACHE_DIR, beside the source, or in the user's cache."""
        try:
            return Path(FunctionCache(self._function).cache_path)
        except RuntimeError:
            return None

    @property
    def _installed(self) -> Path | None:
        """The folder beside the source, if only someone else can have written it."""
        folder = Path(self._function.__code__.co_filename).with_name("__pycache__")
        return None if os.access(folder, os.W_OK) else folder

    def _name(self, signature: Any, code_generator: Any) -> str:
        target = hashlib.sha256(repr((signature, code_generator.magic_tuple(), _VERSIONS)).encode()).hexdigest()
        return f"{Path(self._function.__code__.co_filename).stem}.{self._function.__name__}.{target[:16]}.kernel"

    def _seal(self, body: bytes) -> bytes:
        """Changes with the content and with the sources, of which all is defined only once the kernel is called."""
        return hashlib.sha256(source_digest(self._function) + self._function.__code__.co_code + body).digest()
