"""`Bands`: the gains that take them out of some frames."""

from dataclasses import dataclass

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.threads import in_threads


@dataclass(frozen=True)
class Bands:
    """gains  float32 (T, h, 1, 3) or (T, 1, w, 3), of rows or of columns; at most 1, so that nothing is clipped."""

    gains: np.ndarray

    def cut(self, frames: slice) -> "Bands":
        """Those of these frames only."""
        return Bands(self.gains[frames])

    def part(self, box: Box) -> "Bands":
        """Those of a box, in pictures of the size of the gains."""
        rows, columns = box.slices
        return Bands(self.gains[:, rows] if self.gains.shape[1] > 1 else self.gains[:, :, columns])

    def resized(self, shape: tuple[int, ...]) -> "Bands":
        """The same for pictures (h, w) that show the same."""
        size = (1, shape[0]) if self.gains.shape[1] > 1 else (shape[1], 1)
        return Bands(np.stack([cv2.resize(one, size, interpolation=cv2.INTER_CUBIC) for one in self.gains]))

    def placed(self, box: Box, frame: tuple[int, int], shape: tuple[int, ...]) -> "Bands":
        """Those of pictures (h, w) that show a box of frames of (width, height) pixels."""
        return self.resized(frame[::-1]).part(box).resized(shape)

    def remove(self, frames: np.ndarray) -> None:
        """Take them out of frames float32 (T, H, W, 3) of any size, in place."""
        gains = self.resized(frames.shape[1:3]).gains
        in_threads(lambda t: np.multiply(frames[t], gains[t], out=frames[t]), range(len(frames)))

    def restore(self, frames: np.ndarray) -> None:
        """The reverse of `remove`; colours are limited to 1."""
        gains = self.resized(frames.shape[1:3]).gains
        in_threads(lambda t: np.minimum(frames[t] / gains[t], 1, out=frames[t]), range(len(frames)))
