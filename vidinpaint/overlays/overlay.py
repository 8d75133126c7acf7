"""`Overlay`: something that is burnt into the frames, in one place."""

from collections.abc import Iterable
from dataclasses import dataclass

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box


@dataclass(frozen=True, eq=False)
class Overlay:
    """It shows in the frames start:stop; covered bool (box.height, box.width) holds all of it, and a margin."""

    start: int
    stop: int
    box: Box
    covered: np.ndarray

    @classmethod
    def of(cls, start: int, stop: int, covered: np.ndarray) -> "Overlay":
        """That which covers some pixels, bool (H, W), of whole frames."""
        box = bounding_box(covered)
        assert box
        return cls(start, stop, box, covered[box.slices].copy())

    def inside(self, box: Box) -> np.ndarray:
        """bool (box.height, box.width): what it covers of a part of the frames."""
        covered = np.zeros((box.height, box.width), bool)
        if common := box.intersection(self.box):
            covered[common.within(box).slices] = self.covered[common.within(self.box).slices]
        return covered

    def moved(self, frames: int, dx: int, dy: int) -> "Overlay":
        """The same, so many frames later, and so many pixels farther right and down."""
        return Overlay(self.start + frames, self.stop + frames, self.box.moved(dx, dy), self.covered)

    def scaled(self, size: tuple[int, int], new_size: tuple[int, int]) -> "Overlay":
        """The same in frames of another size (W, H)."""
        share = cv2.resize(self.inside(Box(0, 0, *size)).astype(np.float32), new_size, interpolation=cv2.INTER_AREA)
        return Overlay.of(self.start, self.stop, share > 0)


def covered_by(overlays: Iterable[Overlay], start: int, stop: int, box: Box) -> np.ndarray:
    """bool (stop - start, box.height, box.width): what the overlays cover of a part of the frames start:stop."""
    covered = np.zeros((stop - start, box.height, box.width), bool)
    for overlay in overlays:
        covered[max(overlay.start - start, 0) : max(overlay.stop - start, 0)] |= overlay.inside(box)
    return covered
