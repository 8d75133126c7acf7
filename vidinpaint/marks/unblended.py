"""`Unblended`: what un-blending tells of the frames of a window.

Only the pixels under marks are held. A crop is many times as large, that of a tiled mark the whole frame.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import pixels_in


class Part(NamedTuple):
    """Some un-blended pixels of one frame.

    box        in which they lie
    where      bool (h, w), of the size of the box; n are True
    colours    float32 (n, 3) RGB in [0, 1], in reading order
    deviation  float32 (n,): their standard deviations; 0 where the mark has changed nothing
    """

    box: Box
    where: np.ndarray
    colours: np.ndarray
    deviation: np.ndarray

    @classmethod
    def of(cls, box: Box, where: np.ndarray, pixels: np.ndarray, deviation: np.ndarray) -> "Part":
        """Of pixels (h, w, 3) and their deviations (h, w)."""
        return cls(box, where, pixels_in(pixels, where), deviation[where])

    def cut(self, box: Box) -> "Part":
        """What lies in a box inside its own."""
        if box == self.box:
            return self
        region, inside = box.within(self.box).slices, np.zeros_like(self.where)
        inside[region] = True
        kept = inside[self.where]
        return Part(box, self.where[region], self.colours.compress(kept, 0), self.deviation[kept])


@dataclass(frozen=True, eq=False)
class Unblended:
    """Of all frames that were read; boxes are in pixels of these.

    parts    those of each frame; no pixel is in two
    opacity  0 to 1: that of the densest mark behind which something moves, so that other frames show what it hides
    """

    parts: list[list[Part]]
    opacity: float

    def draw(self, t: int, box: Box, pixels: np.ndarray) -> None:
        """Write the un-blended pixels of a frame into those of a box, float32 (h, w, 3)."""
        for region, part in self._in(t, box):
            pixels[region][part.where] = part.colours

    def deviation(self, t: int, box: Box, mask: np.ndarray) -> np.ndarray:
        """float32 (h, w): their standard deviation; infinite in the rest of the mask, bool (h, w), and 0 beside it."""
        deviation = np.where(mask, np.float32(np.inf), np.float32(0))
        for region, part in self._in(t, box):
            deviation[region][part.where] = part.deviation
        return deviation

    def _in(self, t: int, box: Box) -> Iterator[tuple[tuple[slice, slice], Part]]:
        for part in self.parts[t]:
            if common := part.box.intersection(box):
                yield common.within(box).slices, part.cut(common)
