"""`KeptAlignments`: how the reference frames of each shot lie to each other, in the work folder of a run that keeps it.

To find it takes half of the time that reference frames cost, and it depends neither on the method nor on the masks.
"""

import json
from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np

from vidinpaint.execution.storage.folder import Folder
from vidinpaint.reference_frames.alignment import IDENTITY
from vidinpaint.reference_frames.reference_set import reference_sets


class KeptAlignments:
    """Stores them once for each shot, as soon as a window has needed them; run: fingerprint of the run."""

    def __init__(self, folder: Folder, run: str) -> None:
        self._folder, self._prefix = folder, f"alignments.{run[:24]}"
        self._kept: set[int] = set()

    @property
    def names(self) -> tuple[str, ...]:
        """The files of all shots, also of those that other processes have stored."""
        return tuple(name for name in self._folder.names() if name.startswith(self._prefix))

    def keep(self, shot_values: Mapping[str, Any]) -> None:
        """Store those of one shot, given the values of the shot phase."""
        shot = shot_values["shot"]
        for references in reference_sets(shot_values) if shot not in self._kept else ():
            if found := references.alignments:
                written = [[*pair, None if one is None else one.tolist()] for pair, one in found.items()]
                self._folder.put_text(json.dumps(written) + "\n", f"{self._prefix}{_ending(shot)}")
                self._kept.add(shot)


def use_alignments(folder: Folder, names: Iterable[str], shot_values: Mapping[str, Any]) -> None:
    """Have the reference frames of a shot start from what is stored in the files `names`, unless they have started."""
    for references in reference_sets(shot_values):
        for name in names:
            if name.endswith(_ending(shot_values["shot"])) and not references.alignments:
                written = json.loads(folder.text(name) or "[]")
                found = {(first, last): _homography(one) for first, last, one in written}
                references.use_alignments(found)


def _homography(written: list[list[float]] | None) -> np.ndarray | None:
    return IDENTITY if written == IDENTITY.tolist() else None if written is None else np.array(written)


def _ending(shot: int) -> str:
    return f".{shot:06d}.txt"
