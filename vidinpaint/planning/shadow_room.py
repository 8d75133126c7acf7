"""`ShadowRoom`: the boxes of masks and of their long shadows, which crops must hold as well.

Shadows are found when a window runs, long after its crops were planned. But the light of a shot hardly turns: a few
frames tell where the shadow lies beside the object in all of them.
"""

from bisect import bisect_right
from collections.abc import Callable, Sequence
from functools import reduce

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.planning.windows import MaskBoxes

FRAMES = 12  # that are searched at once
EVERY, MOST = 120, 3  # frames with masks for each search, and searches in a shot
USUAL = 0.75  # quantile of these frames: in the others, the shadow may be longer
SHORT = 40  # pixels beyond the masks up to which the margin of any crop holds a shadow
Search = Callable[[int, int], list[Box | None]]
"""search(start, stop): for each of these frames, the box around the object and its shadow."""


class ShadowRoom:
    """`MaskBoxes` in frames of the size (W, H). A shot is searched when one of its frames is first asked for.

    objects  those of the masks that have a shadow
    """

    def __init__(
        self, masks: MaskBoxes, objects: MaskBoxes, shots: Sequence[Range], size: tuple[int, int], search: Search
    ) -> None:
        self._masks, self._objects, self._shots, self._size, self._search = masks, objects, shots, size, search
        self._of_shot: dict[Range, np.ndarray] = {}

    def share(self, index: int) -> float:
        return self._masks.share(index)

    def boxes(self, index: int) -> tuple[Box, ...]:
        boxes, room = self._masks.boxes(index), self._room(index)
        return (room, *(box for box in boxes if room.union(box) != room)) if room else boxes

    def _room(self, index: int) -> Box | None:
        """Around the objects of a frame and their shadows; None unless these are long."""
        boxes = self._objects.boxes(index)
        if not boxes:
            return None
        shot = self._shots[bisect_right(self._shots, index, key=lambda shot: shot[0]) - 1]
        if shot not in self._of_shot:
            self._of_shot[shot] = self._lengths(*shot)
        lengths = self._of_shot[shot] * _size_of(boxes)
        if lengths.max() <= SHORT:
            return None
        left, top, right, bottom = np.minimum(_edges(boxes) + lengths, (0, 0, *self._size)).astype(int).tolist()
        return Box(-left, -top, left + right, top + bottom)

    def _lengths(self, start: int, stop: int) -> np.ndarray:
        """float64 (4,): how far the shadows of a shot go beyond the `_edges` of its masks, in sizes of the object."""
        marked = [index for index in range(start, stop) if self._objects.boxes(index)]
        longest = np.zeros(4)
        for part in np.array_split(marked, min(MOST, 1 + len(marked) // EVERY)) if stop - start > 1 else ():
            first = max(start, int(part[len(part) // 2]) - FRAMES // 2)
            lengths = [
                (_edges([found]) - _edges(boxes)) / _size_of(boxes)
                for index, found in enumerate(self._search(first, min(stop, first + FRAMES)), first)
                if found and (boxes := self._objects.boxes(index))
            ]
            longest = np.maximum(longest, np.quantile(lengths, USUAL, axis=0))
        return longest


def _edges(boxes: Sequence[Box]) -> np.ndarray:
    """(4,): left, top, right and bottom of all boxes together, with such signs that they grow outwards."""
    box = reduce(Box.union, boxes)
    return np.array([-box.x, -box.y, box.x + box.width, box.y + box.height])


def _size_of(boxes: Sequence[Box]) -> int:
    return max(max(box.width, box.height) for box in boxes)
