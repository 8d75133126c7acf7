"""`LookAlikes`: tells a lost object that is back from another thing of its kind.

Looks cannot tell one passer-by from the next. But the object is in one place at a time: what is found is followed back,
and if it was in the picture while the object was elsewhere, it is not the object.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.tracking.view import area

TOGETHER = 5  # frames that show both; for fewer, something else may have been followed in place of the object
SAME = 0.3  # share of a thing's mask, or box, that it has in common with itself
Way = Iterable[tuple[int, np.ndarray]]


class LookAlikes:
    """Of one direction from one key frame. Masks are float32 (H, W), 0 to 1.

    key       its frame
    followed  followed(frame): the mask of the object, in the key frame or one that it has been followed through
    way_back  way_back(frame, mask): (frame, mask) of a thing in the frames before, up to the key or until it is lost
    """

    def __init__(self, key: int, followed: Callable[[int], np.ndarray], way_back: Callable[[int, np.ndarray], Way]):
        self._key, self._followed, self._way_back = key, followed, way_back
        self._seen: dict[int, list[Box]] = defaultdict(list)  # by frame: none is followed back beyond these again

    def is_one(self, frame: int, mask: np.ndarray) -> bool:
        """Whether a thing in a frame is one; its mask is not empty."""
        if not self._was_elsewhere(self._way_back(frame, mask)):
            return False
        self._seen[frame].append(_box(mask))
        return True

    def _was_elsewhere(self, way_back: Way) -> bool:
        together = 0
        for frame, mask in way_back:
            own = self._followed(frame)
            if area(np.minimum(mask, own)) > SAME * min(area(mask), area(own)):
                return False
            together += area(own) > 0
            is_known = any(_are_same(_box(mask), other) for other in self._seen.get(frame, ()))
            if is_known or together >= TOGETHER or frame == self._key:
                return True
        return False


def _box(mask: np.ndarray) -> Box:
    box = bounding_box(mask > 0.5)
    assert box
    return box


def _are_same(one: Box, other: Box) -> bool:
    both = one.intersection(other)
    return both is not None and both.area > SAME * max(one.area, other.area)
