"""`ShortClip`: all frames of a file that one window may hold anyway, kept from its scan for all of its readers.

Masks, overlays, shadows and marks are each measured in a pass of their own, and each pass would decode it again.
"""

from collections.abc import Sequence

import numpy as np

MAX_FRAMES, MAX_BYTES = 120, 200e6


class ShortClip:
    """Holds nothing of a clip that is longer or larger."""

    def __init__(self) -> None:
        self._filling: tuple[np.ndarray, ...] = ()
        self._kept: tuple[np.ndarray, tuple[np.ndarray, ...]] | None = None  # time stamps and planes

    def add(self, number: int, planes: Sequence[np.ndarray], count: int) -> None:
        """Copy the planes of the next frame; count: the frames that the file has, as far as its packets tell."""
        if number == 0 and count <= min(MAX_FRAMES, MAX_BYTES / sum(plane.nbytes for plane in planes)):
            self._filling = tuple(np.empty((count, *plane.shape), plane.dtype) for plane in planes)
        if number >= count:
            self._filling = ()
        for kept, plane in zip(self._filling, planes):
            kept[number] = plane

    def finish(self, pts: np.ndarray, is_sound: bool) -> None:
        """After the last frame. Those of a damaged file are dropped: other processes may decode them otherwise."""
        self._kept = (pts, self._filling) if self._filling and is_sound else None
        self._filling = ()

    def planes(self, pts: np.ndarray) -> tuple[np.ndarray, ...] | None:
        """Views (T, h, w) of the consecutive frames with these time stamps, int64 (T,); None if they are not kept."""
        if not (kept := self._kept) or not len(pts):
            return None
        first = int(np.searchsorted(kept[0], pts[0]))
        frames = slice(first, first + len(pts))
        return tuple(plane[frames] for plane in kept[1]) if np.array_equal(kept[0][frames], pts) else None

    def forget_before(self, index: int) -> None:
        """Free the frames if all of them lie before this one."""
        if self._kept and index >= len(self._kept[0]):
            self._kept = None
