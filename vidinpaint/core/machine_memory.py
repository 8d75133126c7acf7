"""`machine_memory`: how much memory this machine has, or the container or batch job that the program runs in.

`free_memory`: how much of it nobody uses. `peak_memory`: how much this process has used.
"""

import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import psutil

from vidinpaint.core.control_groups import control_groups

LIMITS = ("memory.max", "memory.limit_in_bytes")
"""Files with the limit of a control group, in their second and first version."""
USE = {"memory.max": "memory.current", "memory.limit_in_bytes": "memory.usage_in_bytes"}
"""Files with what the processes of a group use, beside those with its limit."""
CACHED = ("inactive_file ", "total_inactive_file ")
"""Lines of memory.stat about files that the system keeps in memory, and gives up where a program needs it."""


def machine_memory() -> int:
    """Bytes, whether in use or not; 0 where the system does not say."""
    try:
        return int(min([psutil.virtual_memory().total, *(limit for limit, _ in _limits())]))
    except OSError:  # Linux without /proc
        return 0


def free_memory() -> int:
    """Bytes that programs can still take without pushing others out of memory; 0 where the system does not say."""
    try:
        return int(max(0, min([psutil.virtual_memory().available, *(limit - used for limit, used in _limits())])))
    except OSError:
        return 0


def peak_memory() -> int:
    """Bytes that this process has had in memory at most."""
    if sys.platform == "win32":
        return int(psutil.Process().memory_info().peak_wset)
    import resource

    used = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return used if sys.platform == "darwin" else used * 1024


def _limits() -> Iterator[tuple[int, int]]:
    """The limits of the groups of this process in bytes, each with what its processes use."""
    for group in control_groups("memory"):
        for name in LIMITS:
            with suppress(OSError, ValueError):  # there is one of the files, and "max" stands for no limit
                yield int((group / name).read_text(encoding="ascii")), _used(group, USE[name])


def _used(group: Path, name: str) -> int:
    """Without the files that the system keeps in memory; 0 where the group does not say."""
    with suppress(OSError, ValueError):
        lines = (group / "memory.stat").read_text(encoding="ascii").splitlines()
        cached = max((int(line.split()[1]) for line in lines if line.startswith(CACHED)), default=0)
        return int((group / name).read_text(encoding="ascii")) - cached
    return 0
