"""Masks whose edges jump from frame to frame, completed by what the frames beside them mark.

They leave bits of the object standing, now here, now there. An edge that jumps lies, in one frame, outside of where it
is in both frames beside it; that of an object that moves or changes lies between. On nine real clips, masks that people
drew had a jump of at most 0.12 pixels, or a ratio (see `is_unsteady`) of at most 0.13; the same, moved and randomly
grown or shrunk by up to 2 pixels, at least 0.16 of both. They held 86 to 99 % of the object, and 95 to 100 % when
completed.
"""

from collections.abc import Sequence
from functools import lru_cache

import cv2
import numpy as np

from vidinpaint.detection.detection import packed, unpacked
from vidinpaint.masks.carrying import Motion, ReadGrey, carried, enlarged, reduced, small
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.threads import in_threads

MIN_JUMP, MIN_RATIO = 0.15, 0.16
MIN_OVERLAP = 0.58
"""Intersection over union of the masks before and after, carried to the frame between: 0.62 or more where masks follow
an object, 0.53 or less where they move on their own."""
HELD = 1000  # masks, compressed, that are not made again


def is_unsteady(masks: Masks, frames: Sequence[int], grey: ReadGrey, motion: Motion) -> bool:
    """Whether the edges of the masks jump in some frames, of which both neighbours belong to the same shot.

    The jump is in pixels of the small pictures; the ratio is that to how far the masks before and after differ.
    """
    least = np.array([MIN_JUMP, MIN_RATIO, MIN_OVERLAP])
    found: list[tuple[float, float, float]] = []
    for frame in [*frames[::2], *frames[1::2]]:
        found += filter(None, [_jump(masks.read(frame - 1, frame + 2), frame, grey, motion)])
        if 2 * len(found) >= len(frames) and (np.max(found, axis=0) < least).any():
            return False  # in half of the frames, spread over the clip
    return bool(found and (np.median(found, axis=0) >= least).all())


def _jump(masks: np.ndarray, frame: int, grey: ReadGrey, motion: Motion) -> tuple[float, float, float] | None:
    """Jump and ratio of the middle one of three masks, and the overlap of the others; None where one is empty."""
    if not masks.any((1, 2)).all():
        return None
    if (masks == masks[1]).all():
        return 0.0, 0.0, 1.0
    pictures = [small(picture) for picture in grey(frame - 1, frame + 2)]
    before, after = (share > 0.5 for share in _beside(masks, pictures, motion))
    mask = reduced(masks[1], pictures[1]) > 0.5
    border = cv2.morphologyEx(mask.astype(np.uint8), cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8))
    jumps, differing, either = (
        int(np.count_nonzero(one)) for one in ((mask != before) & (mask != after), before != after, before | after)
    )
    return jumps / max(int(np.count_nonzero(border)), 1), jumps / max(differing, 1), 1 - differing / max(either, 1)


def _beside(
    masks: np.ndarray | Sequence[np.ndarray], pictures: Sequence[np.ndarray], motion: Motion
) -> tuple[np.ndarray, np.ndarray]:
    """The first and the last of three masks, carried to the middle one; see `carried`."""
    first, last = in_threads(lambda at: carried(masks[at], [pictures[at], pictures[1]], motion)[0], (0, 2))
    return first, last


class SteadyMasks:
    """Adds to each mask what those beside it mark, carried along the motion of the picture.

    masks  of the clip; shots: ranges of frames start:stop; grey and motion: see `vidinpaint.masks.carrying`
    """

    def __init__(self, masks: Masks, shots: Sequence[tuple[int, int]], grey: ReadGrey, motion: Motion) -> None:
        @lru_cache(3)
        def read_small(frame: int) -> tuple[np.ndarray, np.ndarray]:
            picture = small(grey(frame, frame + 1)[0])
            return reduced(masks.read(frame, frame + 1)[0], picture), picture

        @lru_cache(HELD)
        def made(frame: int, shape: tuple[int, ...]) -> bytes:
            small_masks, pictures = zip(*map(read_small, range(frame - 1, frame + 2)))
            return packed(enlarged(np.maximum(*_beside(small_masks, pictures, motion)), shape))

        self._edges = {edge for start, stop in shots for edge in (start, stop - 1)}  # have no frame on one side
        self._made = made

    def __call__(self, start: int, stop: int, given: np.ndarray) -> np.ndarray:
        """The masks given bool (stop - start, H, W) of the frames start:stop, completed; see `Masks.completed`."""
        inner = (frame not in self._edges for frame in range(start, stop))
        frames = zip(range(start, stop), given, inner)
        return np.stack(
            [mask | unpacked(self._made(frame, mask.shape)) if whole else mask for frame, mask, whole in frames]
        )
