"""`Interval`: consecutive frames over which the same masks hold."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import reduce
from itertools import starmap

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.masks.growing import grown
from vidinpaint.masks.layers import check_masks
from vidinpaint.masks.parts import part_boxes
from vidinpaint.masks.sources.interface import CHUNK, ReadMasks
from vidinpaint.numerics.morphology import changed

MaskExtent = tuple[tuple[Box, ...], float]
"""Boxes of the connected parts of one frame's mask, and the share of the frame that is masked (0 to 1)."""


@dataclass(frozen=True, eq=False)
class Interval:
    """Frames start:stop, over which the same masks hold.

    still    bool (H, W): the union of the masks that are the same in all of them, dilated already
    moving   the masks that change from frame to frame, not dilated yet, each with its name
    grow     pixels by which to dilate, or AUTO, see `grown`
    """

    start: int
    stop: int
    still: np.ndarray
    moving: tuple[tuple[str, ReadMasks], ...]
    grow: int

    @classmethod
    def union(cls, start: int, stop: int, parts: Sequence["Interval"]) -> "Interval":
        """What any of some intervals marks in the frames start:stop, which all of them hold."""
        moving = tuple(("the masks", part.read) for part in parts if part.moving)
        return cls(start, stop, np.logical_or.reduce([part.still for part in parts]), moving, 0)

    def read(self, start: int, stop: int) -> np.ndarray:
        """bool (stop - start, H, W), True = inpaint; not to be changed: it may be a view, or a source's own array."""
        shape = (stop - start, *self.still.shape)
        if not self.moving:
            return np.broadcast_to(self.still, shape)

        def layer(name: str, read: ReadMasks) -> np.ndarray:
            check_masks(masks := read(start, stop), shape, name)
            return np.ascontiguousarray(masks if masks.strides[0] else masks[:1])  # a view may repeat one frame

        masks = grown(reduce(np.logical_or, starmap(layer, self.moving)), self.grow)
        return np.broadcast_to(masks | self.still if self.still.any() else masks, shape)

    def edited(self, start: int, stop: int, edit: Callable[[int, int, np.ndarray], np.ndarray]) -> "Interval":
        """The frames start:stop of it, with other masks; see `Masks.edited`."""
        if not self.moving:
            return Interval(start, stop, edit(start, stop, self.still), (), 0)

        def read(first: int, last: int) -> np.ndarray:
            return edit(first, last, self.read(first, last))

        return Interval(start, stop, np.zeros_like(self.still), (("the masks", read),), 0)

    def scan(self, advance: Callable[[int], None] = lambda frames: None) -> list[MaskExtent]:
        """The extent of the mask in each frame; the same object for all frames where nothing moves.

        advance  is called with the number of masks that have just been read. Default: nothing is
        """
        if not self.moving:
            return [_extent(self.still)] * (self.stop - self.start)
        extents: list[MaskExtent] = []
        for at in range(self.start, self.stop, CHUNK):
            masks = self.read(at, min(at + CHUNK, self.stop))
            for mask, is_new in zip(masks, changed(masks)):
                extents.append(_extent(mask) if is_new else extents[-1])
            advance(len(masks))
        return extents


def _extent(mask: np.ndarray) -> MaskExtent:
    return part_boxes(mask), np.count_nonzero(mask) / mask.size
