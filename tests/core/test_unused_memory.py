"""Memory that was freed between blocks in use goes back to the system."""

import mmap
import platform
from pathlib import Path

import numpy as np
import pytest

from vidinpaint.core.unused_memory import return_unused_memory


def resident() -> int:
    return int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1]) * mmap.PAGESIZE


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="other C libraries have no such function")
def test_gaps_between_blocks_are_returned() -> None:
    kept = [np.ones(100_000, np.uint8) for _ in range(1000)][9::10]
    before = resident()
    return_unused_memory()
    assert resident() < before - 50e6
    assert all(block.all() for block in kept)
