"""`UprightPicture`: small frames as viewers see them, which is how shadows are looked for.

The ground is below an object, but phones store their pictures sideways; and black bars would be taken for a background
that stands still.
"""

from dataclasses import astuple, dataclass, replace
from math import ceil

import numpy as np

from vidinpaint.core.orientation import Turn
from vidinpaint.core.window import Box

MOST = 0.7  # of the picture; a part that is larger saves little time, and would lack a view of the ground


@dataclass(frozen=True)
class UprightPicture:
    """size: (w, h) of the small frames as they are stored; box: the picture in them; turn: what makes it upright.

    scale: small pixels for each one of the frames.
    """

    size: tuple[int, int]
    box: Box
    turn: Turn
    scale: float

    @classmethod
    def of(cls, width: int, height: int, picture: Box | None, turn: Turn, longest: int) -> "UprightPicture":
        """Of frames of this size; picture: their part between black bars, if any; longest: its longer side at most."""
        part = picture or Box(0, 0, width, height)
        scale = min(1.0, longest / max(part.width, part.height))
        across, down = max(1, round(width * scale)), max(1, round(height * scale))
        left, right = ceil(part.x * across / width), (part.x + part.width) * across // width
        top, bottom = ceil(part.y * down / height), (part.y + part.height) * down // height
        return cls((across, down), Box(left, top, max(1, right - left), max(1, bottom - top)), turn, scale)

    @property
    def height(self) -> int:
        """Of the upright picture, in small pixels."""
        return self.turn.size(self.box.width, self.box.height)[1]

    def small(self, box: Box) -> Box:
        """A box of the frames, in the small frames as they are stored."""
        return Box(*(ceil(self.scale * each) for each in astuple(box)))

    def part(self, wanted: Box, margin: int) -> "UprightPicture":
        """Only a box of the small frames as they are stored, with a margin; all of the picture if that is `MOST`."""
        box = self.box.intersection(wanted.expanded(margin, margin, *self.size))
        return replace(self, box=box) if box and box.area < MOST * self.box.area else self

    def seen(self, frames: np.ndarray) -> np.ndarray:
        """The picture of stored frames (T, h, w, ...), upright."""
        return np.ascontiguousarray(self.turn(frames[:, *self.box.slices], rows=1))

    def stored(self, values: np.ndarray, beside: float) -> np.ndarray:
        """The reverse of `seen`, with one value beside the picture."""
        frames = np.full((len(values), *self.size[::-1], *values.shape[3:]), beside, values.dtype)
        frames[:, *self.box.slices] = self.turn.inverse()(values, rows=1)
        return frames
