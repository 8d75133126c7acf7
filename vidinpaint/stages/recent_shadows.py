"""`RecentShadows`: the results of the last searches for shadows."""

import zlib
from collections.abc import Callable
from functools import cache
from threading import Lock

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.masks.masks import Masks
from vidinpaint.propagation.bands.bands import Bands
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.lighting.gains import Lighting
from vidinpaint.reference_frames.reference_set import Arrays, Steps, in_turn
from vidinpaint.stages.found_shadows import SmallShadows

HELD = 16  # searches that are kept


class RecentShadows:
    """A window and the reference frames in it share one search, whichever of them comes first.

    Regions are kept compressed. A gain is too large for that: where there is one, both search. Workers that share a
    clip replace the `steps`. drawn: the masks as they were given.
    """

    def __init__(self, drawn: Masks) -> None:
        self.steps: Steps = in_turn
        self._kept: dict[Range, Arrays] = {}
        self._lock, self._drawn = Lock(), drawn

    def of(self, frames: Range, search: Callable[[], SmallShadows]) -> SmallShadows:
        """What the search of these frames returns; it is left out if that is known."""
        (start, stop), once = frames, cache(search)
        with self._lock:
            if frames not in self._kept:
                (self._kept[frames],) = self.steps(str(start), lambda _: _packed(once()), [stop])
                self._kept = dict([*self._kept.items()][-HELD:])
            return _unpacked(self._kept[frames], start, self._drawn) if self._kept[frames] else once()


def _packed(shadows: SmallShadows) -> Arrays:
    """No arrays if they have a gain."""
    if shadows.gain is not None:
        return []
    regions, levels = np.stack([shadows.found, shadows.shade, shadows.in_front]), shadows.exposure
    data = np.frombuffer(zlib.compress(np.packbits(regions).tobytes(), 1), np.uint8)
    gains = [each.gains if each else np.zeros(0) for each in (levels.bands, levels.lighting)]
    return [data, np.array(regions.shape), levels.gain, levels.offset, np.array(levels.vignetting), *gains]


def _unpacked(arrays: Arrays, first: int, drawn: Masks) -> SmallShadows:
    data, shape, gain, offset, vignetting, of_bands, of_light = arrays
    bits = np.frombuffer(zlib.decompress(data.tobytes()), np.uint8)
    found, shade, in_front = np.unpackbits(bits, count=shape.prod()).view(bool).reshape(shape)
    bands, lighting = Bands(of_bands) if of_bands.size else None, Lighting(of_light) if of_light.size else None
    levels = Levels(gain, offset, float(vignetting), bands=bands, lighting=lighting)
    return SmallShadows(first, found, shade, None, levels, in_front, drawn)
