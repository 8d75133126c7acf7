"""`SharedSteps`: workers complete the reference frames of a shot together, through the job's work folder.

A worker marks a step as begun, computes it and stores the result. It leaves the steps that others have begun for last,
and computes those itself that are still not stored by then. So nobody waits, also not for a worker that has died; and
since a step has the same result for all, it does no harm if two compute it.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from vidinpaint.execution.storage.folder import Folder
from vidinpaint.execution.storage.stored_arrays import load_arrays, store_arrays
from vidinpaint.numerics.threads import one_opencv_thread
from vidinpaint.reference_frames.reference_set import Arrays, reference_sets


def share_steps(folder: Folder, run: str, shot_values: Mapping[str, Any]) -> None:
    """Have the reference frames among the values of the shot phase use the folder; run: fingerprint of the run."""
    for references in reference_sets(shot_values):
        prefix = f"references.{run[:24]}.{shot_values['shot']:06d}"
        references.steps = references.reading_steps = SharedSteps(folder, prefix)


class SharedSteps:
    """See `Steps`; prefix: of the names of their files."""

    def __init__(self, folder: Folder, prefix: str) -> None:
        self._folder, self._prefix = folder, prefix

    def __call__(self, name: str, compute: Callable[[int], Arrays], numbers: Sequence[int]) -> list[Arrays]:
        with one_opencv_thread():  # as without sharing: OpenCV's results may depend on its threads
            return self._results(name, compute, numbers)

    def _results(self, name: str, compute: Callable[[int], Arrays], numbers: Sequence[int]) -> list[Arrays]:
        files = {number: f"{self._prefix}.{name}.{number}.npz" for number in numbers}
        own = {number: self._store(file, compute(number)) for number, file in files.items() if self._begin(file)}
        return [
            own.get(number) or load_arrays(self._folder, file) or self._store(file, compute(number))
            for number, file in files.items()
        ]

    def _begin(self, file: str) -> bool:
        """Whether nobody had."""
        is_new = self._folder.size(f"{file}.begun") is None
        if is_new:
            self._folder.put_text("\n", f"{file}.begun")
        return is_new

    def _store(self, file: str, arrays: Arrays) -> Arrays:
        store_arrays(self._folder, file, arrays)
        return arrays
