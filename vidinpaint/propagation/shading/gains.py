"""`Shading`: smooth gains that take the passing shadows out of some frames."""

from dataclasses import dataclass, replace

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.threads import in_threads

BLACK = np.float32(0.04)  # added to colours before they are multiplied: the ratios of darker ones are noise


@dataclass(frozen=True)
class Shading:
    """For each frame:  even colour + BLACK = gain * (colour + BLACK).

    gains   float32 (T, h, w, 3), one for each block; exactly 1 in frames that stay as they are
    block   pixels along the side of a block
    corner  (x, y) in pixels: where the pictures begin to which it is applied. Default: with the first block
    """

    gains: np.ndarray
    block: int
    corner: tuple[int, int] = (0, 0)

    def cut(self, frames: slice) -> "Shading":
        """That of these frames only."""
        return replace(self, gains=self.gains[frames])

    def part(self, box: Box) -> "Shading":
        """That of a box in the pictures."""
        return replace(self, corner=(self.corner[0] + box.x, self.corner[1] + box.y))

    def remove(self, frames: np.ndarray) -> None:
        """Take it out of frames float32 (T, H, W, 3), in place."""

        def remove(t: int) -> None:
            frames[t] = (frames[t] + BLACK) * self._of_pixels(t, *frames.shape[1:3]) - BLACK

        in_threads(remove, self._changed())

    def restore(self, frames: np.ndarray) -> None:
        """The reverse of `remove`; colours are limited to [0, 1]."""

        def restore(t: int) -> None:
            np.clip((frames[t] + BLACK) / self._of_pixels(t, *frames.shape[1:3]) - BLACK, 0, 1, out=frames[t])

        in_threads(restore, self._changed())

    def _changed(self) -> np.ndarray:
        return np.flatnonzero((self.gains != 1).any((1, 2, 3)))

    def _of_pixels(self, t: int, height: int, width: int) -> np.ndarray:
        whole = cv2.resize(self.gains[t], None, fx=self.block, fy=self.block)
        return np.asarray(whole[Box(*self.corner, width, height).slices])
