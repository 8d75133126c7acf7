"""`make_inside` and `check_inside`: nothing is written outside of a folder, even by way of links."""

import errno
import os
from pathlib import Path

from vidinpaint.core.errors import OutputError
from vidinpaint.execution.storage.places import storage_errors


def make_inside(root: Path, folder: Path) -> None:
    """Create a folder below `root`, with its parents. Raises `OutputError` if a link leads out of `root`."""
    check_inside(root, folder)
    with storage_errors(str(folder)):
        folder.mkdir(parents=True, exist_ok=True)
    check_inside(root, folder)


def check_inside(root: Path, path: Path) -> None:
    """Raise `OutputError` unless a path, which need not exist, lies in `root` after all links are followed."""
    if _is_circle(path) or not Path(os.path.realpath(path)).is_relative_to(os.path.realpath(root)):
        actual = f"'{path}', which leads out of it"
        raise OutputError(f"a place inside '{root}'", actual, "Remove the link, or choose another name.")


def _is_circle(path: Path) -> bool:
    """Whether its links lead back to themselves, which `Path.resolve` no longer tells since Python 3.13."""
    try:
        path.stat()
    except OSError as error:
        return error.errno == errno.ELOOP
    return False
