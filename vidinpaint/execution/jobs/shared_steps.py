"""`SharedSteps`: workers complete the reference frames of a shot together, through the job's work folder.

A worker claims a step, computes it and stores the result. It leaves the steps that others have claimed for last, and
waits for them, unless their worker is lost. A step has the same result for all, so two may compute it.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from vidinpaint.execution.storage.claims import Claim
from vidinpaint.execution.storage.folder import Folder
from vidinpaint.execution.storage.stored_arrays import load_arrays, store_arrays
from vidinpaint.numerics.threads import one_opencv_thread
from vidinpaint.reference_frames.reference_set import Arrays, reference_sets
from vidinpaint.stages.shadow_search import ShadowSearch

PREFIX = "references"  # of the names of all files


def share_steps(folder: Folder, run: str, shot_values: Mapping[str, Any]) -> None:
    """Have the reference frames among the values of the shot phase use the folder; run: fingerprint of the run."""
    for references in reference_sets(shot_values):
        prefix = f"{PREFIX}.{run[:24]}.{shot_values['shot']:06d}"
        references.steps = references.reading_steps = SharedSteps(folder, prefix)


def share_searches(folder: Folder, run: str, plan_values: Mapping[str, Any]) -> None:
    """The same for the search for shadows: a window and the reference frames in it may go to different workers."""
    for search in plan_values.values():
        if isinstance(search, ShadowSearch):
            search.recent.steps = SharedSteps(folder, f"{PREFIX}.{run[:24]}.searches")


def forget_steps(folder: Folder) -> None:
    """Remove their results, where the plan changes: it decides which frames are searched together."""
    folder.keep_only({name for name in folder.names() if not name.startswith(PREFIX)})


class SharedSteps:
    """See `Steps`; prefix: of the names of their files."""

    def __init__(self, folder: Folder, prefix: str) -> None:
        self._folder, self._prefix = folder, prefix

    def __call__(self, name: str, compute: Callable[[int], Arrays], numbers: Sequence[int]) -> list[Arrays]:
        with one_opencv_thread():  # as without sharing: OpenCV's results may depend on its threads
            return self._results(name, compute, numbers)

    def _results(self, name: str, compute: Callable[[int], Arrays], numbers: Sequence[int]) -> list[Arrays]:
        files = {number: f"{self._prefix}.{name}.{number}.npz" for number in numbers}
        claims = {number: Claim(self._folder, file) for number, file in files.items()}

        def computed(number: int) -> Arrays:
            with claims[number].held():
                arrays = compute(number)
                store_arrays(self._folder, files[number], arrays)
            return arrays

        def awaited(number: int) -> Arrays:
            claims[number].wait()
            stored = load_arrays(self._folder, files[number])
            return computed(number) if stored is None else stored

        own = {number: computed(number) for number in numbers if claims[number].is_free()}
        return [own[number] if number in own else awaited(number) for number in numbers]
