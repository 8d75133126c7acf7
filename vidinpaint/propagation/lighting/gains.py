"""`Lighting`: smooth gains that give all frames the same light."""

from dataclasses import dataclass, replace

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.threads import in_threads


@dataclass(frozen=True)
class Lighting:
    """For each frame:  even colour = gain * colour.

    gains   float32 (T, h, w, 3), of whole frames and small
    region  (left, top, width, height) in shares of a frame: what the pictures show to which it is applied. Default: all
    shape   (h, w) of those pictures, for `part`
    """

    gains: np.ndarray
    region: tuple[float, ...] = (0.0, 0.0, 1.0, 1.0)
    shape: tuple[int, ...] = (1, 1)

    def cut(self, frames: slice) -> "Lighting":
        """That of these frames only."""
        return replace(self, gains=self.gains[frames])

    def placed(self, box: Box, frame: tuple[int, int], shape: tuple[int, ...]) -> "Lighting":
        """That of pictures (h, w) that show a box of frames of (width, height) pixels."""
        return replace(Lighting(self.gains, shape=frame[::-1]).part(box), shape=shape)

    def part(self, box: Box) -> "Lighting":
        """That of a box in the pictures."""
        left, top, width, height = self.region
        across, down = width / self.shape[1], height / self.shape[0]
        region = left + across * box.x, top + down * box.y, across * box.width, down * box.height
        return Lighting(self.gains, region, (box.height, box.width))

    def remove(self, frames: np.ndarray) -> None:
        """Even out frames float32 (T, H, W, 3) of any size, in place."""
        in_threads(lambda t: np.multiply(frames[t], self._of_pixels(t, frames[t]), out=frames[t]), range(len(frames)))

    def restore(self, frames: np.ndarray) -> None:
        """The reverse of `remove`; colours are limited to 1."""

        def restore(t: int) -> None:
            np.minimum(frames[t] / self._of_pixels(t, frames[t]), 1, out=frames[t])

        in_threads(restore, range(len(frames)))

    def _of_pixels(self, t: int, picture: np.ndarray) -> np.ndarray:
        size, small = picture.shape[1::-1], np.array(self.gains.shape[2:0:-1])
        scale = small * self.region[2:] / size
        view = np.column_stack([np.diag(scale), small * self.region[:2] + (scale - 1) / 2])
        flags = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
        return np.asarray(cv2.warpAffine(self.gains[t], view, size, flags=flags, borderMode=cv2.BORDER_REPLICATE))
