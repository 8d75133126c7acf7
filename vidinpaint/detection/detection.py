"""`Detection`: something that was found in a clip, with its mask and its time; `draw` makes masks of them."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Literal

import cv2
import numpy as np

from vidinpaint.core.errors import MaskError
from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box

Kind = Literal["text", "mark", "object"]


@dataclass(frozen=True, eq=False)
class Detection:
    """One line of text, one mark at one place, or an object while it can be seen.

    Frames are counted from the first one that is processed.

    kind         what it is
    start, stop  the frames that show it, start:stop
    box          where it is, in pixels of the clip as players show it; in the frame `start` if it moves
    mask         bool (box.height, box.width), True = inpaint
    confidence   how sure it is, 0 to 1
    text         the characters, where they were read
    path         for what moves: the upper left corner (x, y) of the box in each frame start:stop, which may lie outside
                 the frame. Default: empty, it stays at its place
    shapes       for what also changes its shape: the mask in each frame start:stop, as `packed` returns it; box and
                 mask are then those of the first one. Default: empty, its shape stays the same
    again        whether an object was lost before. Default: False
    repeated     whether it is one of the copies of a mark that are all over the frame. Default: False
    """

    kind: Kind
    start: int
    stop: int
    box: Box
    mask: np.ndarray
    confidence: float
    text: str = ""
    path: tuple[tuple[int, int], ...] = ()
    shapes: tuple[bytes, ...] = ()
    again: bool = False
    repeated: bool = False

    def __post_init__(self) -> None:
        if not 0 <= self.start < self.stop:
            raise ValueError(f"expected frames with 0 <= start < stop, found {self.start}:{self.stop}")
        if self.mask.dtype != np.bool_ or self.mask.shape != (self.box.height, self.box.width):
            raise ValueError(
                f"expected a bool mask of the size of {self.box}, found {self.mask.dtype} {self.mask.shape}"
            )
        if self.path and len(self.path) != self.stop - self.start:
            raise ValueError(f"expected {self.stop - self.start} positions, found {len(self.path)}")
        if self.shapes and len(self.shapes) != len(self.path):
            raise ValueError(f"expected {len(self.path)} shapes, one for each position, found {len(self.shapes)}")

    @property
    def middle(self) -> int:
        """The frame in the middle of its time."""
        return (self.start + self.stop) // 2

    def frames(self) -> Range:
        """start, stop."""
        return self.start, self.stop

    def later(self, frames: int) -> "Detection":
        """The same in a footage that begins so many frames earlier."""
        return replace(self, start=self.start + frames, stop=self.stop + frames)

    def corner(self, frame: int) -> tuple[int, int]:
        """Upper left corner (x, y) in one of the frames start:stop."""
        return self.path[frame - self.start] if self.path else (self.box.x, self.box.y)

    def shape(self, frame: int) -> np.ndarray:
        """Its mask bool (h, w) in one of the frames start:stop, to be placed at the corner."""
        return unpacked(self.shapes[frame - self.start]) if self.shapes else self.mask

    def at(self, frame: int) -> "Detection":
        """In only one of the frames start:stop."""
        mask = self.shape(frame)
        box = Box(*self.corner(frame), *mask.shape[::-1])
        return replace(self, start=frame, stop=frame + 1, box=box, mask=mask, path=(), shapes=())

    def drawn(self, seen: Box) -> np.ndarray:
        """bool (seen.height, seen.width): its mask in a part of the frame `start`."""
        return draw([self], self.start, self.start + 1, seen.y + seen.height, seen.x + seen.width)[0][seen.slices]


def draw(detections: Iterable[Detection], start: int, stop: int, height: int, width: int) -> np.ndarray:
    """bool (stop - start, height, width), True = inpaint: the union of the masks in the frames start:stop."""
    masks = np.zeros((stop - start, height, width), bool)
    for detection in detections:
        for frame in range(max(start, detection.start), min(stop, detection.stop)):
            (x, y), mask = detection.corner(frame), detection.shape(frame)
            top, left = max(0, y), max(0, x)
            region = masks[frame - start, top : max(0, y + mask.shape[0]), left : max(0, x + mask.shape[1])]
            region |= mask[top - y :, left - x :][: region.shape[0], : region.shape[1]]
    return masks


def covered_share(box: Box, pixels: np.ndarray, detections: Iterable[Detection]) -> float:
    """0 to 1: how many of some pixels of a box, bool (box.height, box.width), the first masks of detections cover."""
    covered = np.zeros_like(pixels)
    for detection in detections:
        covered |= detection.drawn(box)
    return float(covered[pixels].sum() / max(pixels.sum(), 1))


def packed(mask: np.ndarray) -> bytes:
    """A mask bool (h, w) as a small PNG image."""
    values = mask.astype(np.uint8) * 255
    return cv2.imencode(".png", values, [cv2.IMWRITE_PNG_BILEVEL, 1])[1].tobytes()


def unpacked(image: bytes) -> np.ndarray:
    """The mask bool (h, w) that was `packed`. Raises MaskError for anything else."""
    values = cv2.imdecode(np.frombuffer(image, np.uint8), cv2.IMREAD_GRAYSCALE) if image else None
    if values is None:
        raise MaskError("a mask as a PNG image", "one that cannot be decoded", "Search the clip again.")
    return np.asarray(values > 0)


def trimmed(box: Box, mask: np.ndarray) -> tuple[Box, np.ndarray]:
    """The smallest box that holds a mask bool (box.height, box.width), which marks something, and the mask in it."""
    inner = bounding_box(mask)
    assert inner is not None
    return Box(box.x + inner.x, box.y + inner.y, inner.width, inner.height), mask[inner.slices].copy()


@dataclass(frozen=True, eq=False)
class Detections:
    """What was found in a clip: for each mask that the user gave, what it searched for; None if it did not search."""

    of_mask: tuple[tuple[Detection, ...] | None, ...]

    @property
    def all(self) -> list[Detection]:
        """All of them, in the order in which they appear."""
        return sorted((one for found in self.of_mask for one in found or ()), key=lambda one: (one.start, one.box))

    def text_in(self, start: int, stop: int) -> list[Detection]:
        """The lines of text that any of the frames start:stop show, in the same order."""
        return [one for one in self.all if one.kind == "text" and one.start < stop and start < one.stop]
