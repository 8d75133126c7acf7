"""`SplitScreen`: the panes of a shot that shows several pictures side by side, or one above the other.

Each pane has its own camera, and nothing passes from one into another. Crops therefore end where a pane does, as they
do at black bars; otherwise one picture bleeds into the next, and drags the line between them along.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from itertools import pairwise

import numpy as np

from vidinpaint.core.window import Box

THIN = 0.025  # of the width or height of the frame: a pane up to that is the line between two others
ALONG, NEAR = 0.8, 8  # share of a divider, and pixels from it, of a mask that runs along it
CROSSING = 3  # boxes of objects that must lie across an edge; fewer may be slips of the masks


@dataclass(frozen=True)
class SplitScreen:
    """How the frames start:stop are divided.

    columns, rows  even pixels, in order, before which one pane ends and the next begins. A line between two pictures,
                   or their blurred seam, is a thin pane of its own
    """

    start: int
    stop: int
    columns: tuple[int, ...]
    rows: tuple[int, ...]

    def panes(self, picture: Box, masks: Collection[Box]) -> list[Box]:
        """The parts of a picture, which is the frame without its bars.

        masks  their boxes. An edge along which one of them runs belongs to what is removed, and divides nothing
        """
        tall = [(box.x, box.width) for box in masks if box.height > ALONG * picture.height]
        wide = [(box.y, box.height) for box in masks if box.width > ALONG * picture.width]
        across = _parts(_beside(self.columns, tall), picture.x, picture.width)
        down = _parts(_beside(self.rows, wide), picture.y, picture.height)
        return [Box(left, top, right - left, bottom - top) for top, bottom in down for left, right in across]

    def not_crossed(self, objects: Collection[Box], width: int, height: int) -> "SplitScreen":
        """Without the edges that objects pass before, given by their boxes in frames of that size.

        Before a camera that rests, a door frame or a pole looks like a divider: one photo of twenty has such an edge.
        """
        columns = _not_crossed(self.columns, [(box.x, box.width) for box in objects], THIN * width)
        rows = _not_crossed(self.rows, [(box.y, box.height) for box in objects], THIN * height)
        return replace(self, columns=columns, rows=rows)

    def is_divider(self, crop: Box, width: int, height: int) -> bool:
        """Whether a crop lies in a thin pane of a frame of that size."""
        return _is_thin(self.columns, crop.x, crop.width, width) or _is_thin(self.rows, crop.y, crop.height, height)

    def is_reached(self, crop: Box, masks: np.ndarray) -> bool:
        """Whether the masks of a crop, bool (T, h, w), touch a side of it that ends at another pane."""
        sides = (
            (crop.x in self.columns, masks[:, :, 0]),
            (crop.x + crop.width in self.columns, masks[:, :, -1]),
            (crop.y in self.rows, masks[:, 0]),
            (crop.y + crop.height in self.rows, masks[:, -1]),
        )
        return any(ends and masked.any() for ends, masked in sides)


def screen_at(screens: Iterable[SplitScreen], frame: int) -> SplitScreen | None:
    """The one that holds a frame, if any."""
    return next((screen for screen in screens if screen.start <= frame < screen.stop), None)


def _is_thin(dividers: tuple[int, ...], first: int, thickness: int, length: int) -> bool:
    return (first, first + thickness) in pairwise(dividers) and thickness <= THIN * length + 2  # ends were made even


def _beside(dividers: tuple[int, ...], masks: list[tuple[int, int]]) -> list[int]:
    """Those that no mask, given by its first pixel and its thickness, comes `NEAR`."""
    return [one for one in dividers if not any(-NEAR <= one - first <= size + NEAR for first, size in masks)]


def _not_crossed(dividers: tuple[int, ...], objects: list[tuple[int, int]], beyond: float) -> tuple[int, ...]:
    """Those past which too few objects, given as in `_beside`, reach by more than `beyond` pixels on both sides."""
    counts = (sum(beyond < one - first < size - beyond for first, size in objects) for one in dividers)
    return tuple(one for one, count in zip(dividers, counts) if count < CROSSING)


def _parts(dividers: list[int], first: int, length: int) -> list[tuple[int, int]]:
    """Half-open ranges; the edge of a bar looks like a divider, and is none."""
    inside = (each for each in dividers if THIN < (each - first) / length < 1 - THIN)
    return [*pairwise((first, *inside, first + length))]
