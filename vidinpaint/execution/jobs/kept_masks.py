"""`KeptMasks`: the masks of a finished clip, stored in its work folder, however they were given or found.

So a part of the clip can be computed again although a mask file has changed or is gone.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

import numpy as np

from vidinpaint.core.errors import StorageError
from vidinpaint.core.ranges import between
from vidinpaint.execution.checkpoints.segment_store import sha256_of
from vidinpaint.execution.storage.folder import Folder
from vidinpaint.masks.interval import Interval
from vidinpaint.masks.masks import Masks

_SUFFIX = ".npz"


@dataclass(frozen=True)
class KeptMasks:
    """The masks of the frames start:stop, in the file `name`, whose first mask is that of frame `first`.

    objects  the name of such a file with `Masks.objects`. Default: there is none
    """

    start: int
    stop: int
    first: int
    name: str
    objects: str = ""

    def cut(self, start: int, stop: int) -> "Iterator[KeptMasks]":
        """Those of the frames start:stop, if there are any."""
        start, stop = max(start, self.start), min(stop, self.stop)
        if start < stop:
            yield replace(self, start=start, stop=stop)


def keep_masks(folder: Folder, masks: Masks, ranges: Iterable[tuple[int, int]]) -> tuple[KeptMasks, ...]:
    """Store the masks of some ranges of frames, each in a file of its own."""

    def keep(start: int, stop: int) -> KeptMasks:
        names = (_write(folder, one.read(start, stop)) for one in (masks, masks.objects) if one)
        return KeptMasks(start, stop, start, *names)

    return tuple(keep(*one) for one in ranges)


def open_kept_masks(folder: Folder, kept: Sequence[KeptMasks], length: int, height: int, width: int) -> Masks:
    """The masks of a clip of `length` frames, read when they are needed; where none are kept, there are none."""
    nothing = np.zeros((height, width), bool)

    @lru_cache(maxsize=2)
    def load(name: str) -> np.ndarray:
        file = folder.file(name)
        if file is None:
            remedy = "Inpaint the whole clip again, with --keep-work."
            raise StorageError("the masks in the work folder", f"'{folder.place}' without {name}", remedy)
        with np.load(file) as stored:
            return np.unpackbits(stored["bits"], axis=-1, count=width).astype(bool)

    def interval(one: KeptMasks) -> Interval:
        def read(start: int, stop: int) -> np.ndarray:
            masks = load(one.name)
            if len(masks) == 1:  # the same in all frames
                return np.broadcast_to(masks[0], (stop - start, height, width))
            return masks[start - one.first : stop - one.first]

        return Interval(one.start, one.stop, nothing, (("the kept mask", read),), 0)

    empty = [Interval(*gap, nothing, (), 0) for gap in between([(one.start, one.stop) for one in kept], length)]
    objects = None
    if any(one.objects for one in kept):
        of_objects = [replace(one, name=one.objects or one.name, objects="") for one in kept]
        objects = open_kept_masks(folder, of_objects, length, height, width)
    return Masks(sorted([*empty, *map(interval, kept)], key=lambda one: one.start), [], objects=objects)


def _write(folder: Folder, masks: np.ndarray) -> str:
    """Store masks bool (T, H, W), or one where all are the same; returns the name of the file."""
    same = bool((masks == masks[:1]).all())
    file = folder.scratch(_SUFFIX)
    np.savez_compressed(file, bits=np.packbits(masks[:1] if same else masks, axis=-1))
    name = f"masks.{sha256_of(file)[:24]}{_SUFFIX}"
    folder.put(file, name)
    return name
