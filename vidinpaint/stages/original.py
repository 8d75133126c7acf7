"""KeepOriginal: what a crop showed before it was inpainted, without a copy of it."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.clip import Clip, ReadPixels
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Box, Window
from vidinpaint.propagation.exposure import Levels
from vidinpaint.video.pixels.blocks import rgb_in_blocks


@dataclass(frozen=True)
class KeepOriginal:
    """Gives later stages the frames of the crop as they were, in one exposure; only what they ask for is converted."""

    name: ClassVar[str] = "original"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, crop: Box, crop_mask: np.ndarray, exposure: Levels, window: Window) -> ReadPixels:
        def read(t: int, box: Box) -> np.ndarray:
            frame, one = clip.frame(t), slice(t, t + 1)
            pixels = rgb_in_blocks(frame, box.in_pixels(window.block, crop), window.block, crop_mask[one, *box.slices])
            exposure.cut(one).part(box).level(pixels)
            return np.asarray(pixels[0])

        return read
