"""Masks with all that a fast object passes over while the shutter is open.

Its blur reaches at most half of the way to where it is in the frames before and after. How fast an edge moves, the
masks tell alone: by that much the distance from them changes. Whether it is blurred, only the frames can tell.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.masks.border import Frames, signed_distance
from vidinpaint.masks.carrying import SIDE, small
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.soft_edge import edge_slopes
from vidinpaint.numerics.threads import in_threads, stacked

HALF_WAY, MOST = 0.5, 0.06  # of the motion in a frame, and of the frame's shorter side
SPARE = 0.25  # of the rim, beyond the blur
MIN_SLOPE = 0.15
"""Beside fast edges: at most .14 for 13 of 14 sharp objects, .26 or more when blurred; .16 for a real racing car."""


class MotionBlur:
    """Adds to masks the blur that their motion would give.

    masks  of the clip, as they were drawn; shots: ranges of frames start:stop
    rim    pixels by which they are widened anyway
    """

    def __init__(self, masks: Masks, shots: Sequence[tuple[int, int]], rim: int) -> None:
        self._masks, self._rim = masks, rim
        self._starts = {start for start, _ in shots}

    def __call__(self, start: int, stop: int, given: np.ndarray) -> np.ndarray:
        """The masks given bool (stop - start, H, W) of the frames start:stop, completed; see `Masks.completed`."""

        def blurred(mask: np.ndarray, edges: tuple[np.ndarray, np.ndarray]) -> np.ndarray:
            distance, reach = edges
            return np.asarray(mask | (cv2.resize(distance - reach, mask.shape[::-1]) < SPARE * self._rim))

        return stacked(lambda one: blurred(*one), zip(given, self._edges(start, stop)))

    def shows_in(self, numbers: Sequence[int], frames: Frames) -> bool:
        """Whether the fast edges are soft in some frames float32 (H, W, 3), given with their numbers."""
        masks = [self._masks.read(number, number + 1)[0] for number in numbers]
        reaches = (self._edges(number, number + 1)[0][1] for number in numbers)
        fast = [cv2.resize(reach, masks[0].shape[::-1]) > self._rim for reach in reaches]
        return bool(edge_slopes(frames, masks, fast)[0] > MIN_SLOPE)

    def _edges(self, start: int, stop: int) -> list[tuple[np.ndarray, np.ndarray]]:
        """For each frame, float32 (h, w) in pixels of the frames: the distance from its mask, and the blur's reach."""
        first = max(0, start - 1)
        masks = self._masks.read(first, min(len(self._masks), stop + 1))
        distances = dict(enumerate(in_threads(_distance, masks), first))
        marked = {number for number, distance in distances.items() if distance.min() < 0}

        def edges(number: int) -> tuple[np.ndarray, np.ndarray]:
            own, speed = distances[number], np.zeros_like(distances[number])
            for other in marked & {number - 1, number + 1}:
                if max(number, other) not in self._starts:
                    speed = np.maximum(speed, np.abs(distances[other] - own))
            return own, np.minimum(HALF_WAY * speed, MOST * min(masks.shape[1:]))

        return [*map(edges, range(start, stop))]


def _distance(mask: np.ndarray) -> np.ndarray:
    reduced = small(mask.view(np.uint8)) > 0
    return np.asarray(signed_distance(reduced).clip(-SIDE, SIDE) * (len(mask) / len(reduced)))
