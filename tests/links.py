"""`make_link`: a symbolic link, for which most users of Windows lack the right."""

import sys
from contextlib import suppress
from pathlib import Path

import pytest


def make_link(path: Path, target: Path | str) -> None:
    """Let the path lead to the target. On Windows, and only there, the test is skipped if that cannot be done."""
    with suppress(OSError):
        path.symlink_to(target)
    if sys.platform == "win32" and not path.is_symlink():
        pytest.skip("symbolic links cannot be made")
    assert path.is_symlink()
