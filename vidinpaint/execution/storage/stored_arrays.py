"""A few arrays as one file in a folder, for other workers and later runs."""

from collections.abc import Sequence
from contextlib import suppress
from zipfile import BadZipFile

import numpy as np

from vidinpaint.execution.storage.folder import Folder
from vidinpaint.execution.storage.places import storage_errors


def store_arrays(folder: Folder, name: str, arrays: Sequence[np.ndarray]) -> None:
    """Write the file, which appears whole or not at all. Raises StorageError."""
    scratch = folder.scratch(".npz")
    try:
        with storage_errors(folder.place):
            np.savez(scratch, *arrays, count=len(arrays), allow_pickle=False)
        folder.put(scratch, name)
    finally:
        scratch.unlink(missing_ok=True)


def load_arrays(folder: Folder, name: str) -> list[np.ndarray] | None:
    """The arrays; None if the file is missing or damaged, which its checksums tell."""
    if path := folder.file(name):
        damaged = BadZipFile, EOFError, KeyError, OSError, ValueError
        with suppress(*damaged), path.open("rb") as opened, np.load(opened) as stored:
            return [stored[f"arr_{number}"] for number in range(stored["count"])]
    return None
