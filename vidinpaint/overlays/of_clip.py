"""`Overlays`: those of a whole clip, which are looked for piece by piece, when they are first needed."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import lru_cache, partial
from threading import Lock

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.overlays.overlay import Overlay, covered_by

PIECE, CONTEXT = 96, 18  # frames that are searched at once, and those before and after them that are seen as well
HELD = 64  # pieces whose overlays are not looked for again
Search = Callable[[int, int], list[Overlay]]
"""search(start, stop): the overlays in these frames of one shot."""


class Overlays:
    """Of some shots in frames of the size (W, H). The pieces are the same whoever asks, and so are the answers."""

    def __init__(self, shots: Sequence[Range], size: tuple[int, int], search: Search) -> None:
        self._pieces = [(first, min(first + PIECE, shot[1]), shot) for shot in shots for first in range(*shot, PIECE)]
        self._size = size
        self._found, self._lock = lru_cache(HELD)(partial(_find, search)), Lock()

    def between(self, start: int, stop: int) -> list[Overlay]:
        """Those that show in some of the frames start:stop."""
        with self._lock:
            found = [self._found(*piece) for piece in self._pieces if piece[0] < stop and start < piece[1]]
        return [overlay for some in found for overlay in some if overlay.start < stop and start < overlay.stop]

    def covered(self, start: int, stop: int, size: tuple[int, int] | None = None) -> np.ndarray:
        """bool (stop - start, H, W): what they cover in frames of the size (W, H). Default: the clip's own."""
        scaled = (overlay.scaled(self._size, size or self._size) for overlay in self.between(start, stop))
        return covered_by(scaled, start, stop, Box(0, 0, *(size or self._size)))


def _find(search: Search, start: int, stop: int, shot: Range) -> list[Overlay]:
    found = search(max(shot[0], start - CONTEXT), min(shot[1], stop + CONTEXT))
    return [
        replace(overlay, start=max(overlay.start, start), stop=min(overlay.stop, stop))
        for overlay in found
        if overlay.start < stop and start < overlay.stop
    ]
