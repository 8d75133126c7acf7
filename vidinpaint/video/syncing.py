"""`sync`: flushes a file or folder to the disk."""

import os
import sys
from pathlib import Path


def sync(path: Path) -> None:
    """Return when the contents of a file, or the names in a folder, are on the disk.

    Windows flushes only what is open for writing, and cannot open folders.
    """
    is_windows = sys.platform == "win32"
    if is_windows and path.is_dir():
        return
    handle = os.open(path, os.O_RDWR if is_windows else os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)
