"""`RecentShadows`: the results of the last searches for shadows."""

from collections.abc import Callable
from threading import Lock

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.stages.found_shadows import SmallShadows

HELD = 16  # searches that are kept, of about 3 MB each


class RecentShadows:
    """A window and the reference frames in it share one search, whichever of them comes first.

    Regions are kept with a bit for each pixel. A gain is too large for that: where there is one, both search.
    """

    def __init__(self) -> None:
        self._kept: dict[Range, SmallShadows] = {}
        self._lock, self._width = Lock(), 0

    def of(self, frames: Range, search: Callable[[], SmallShadows]) -> SmallShadows:
        """What the search of these frames returns; it is left out if that is known."""
        with self._lock:
            if kept := self._kept.get(frames):
                return kept.with_regions(lambda bits: np.unpackbits(bits, -1, self._width).view(bool))
            shadows = search()
            if shadows.gain is None:
                self._width = shadows.found.shape[-1]
                self._kept[frames] = shadows.with_regions(lambda region: np.packbits(region, -1))
                self._kept = dict([*self._kept.items()][-HELD:])
            return shadows
