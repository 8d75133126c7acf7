"""A crop of large frames in blocks of pixels, a frame at a time.

Blocks that reach beyond the crop are completed by repeating its edge.
"""

from collections.abc import Callable

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.window import Box
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import frame_by_frame
from vidinpaint.video.pixels.colour import block_rgb, luma_from_planes, rgb_from_planes


def rgb_in_blocks(clip: Clip, box: Box, block: int, masks: np.ndarray | None = None) -> np.ndarray:
    """As `rgb_from_planes`, for blocks of block x block pixels: float32 (T, h, w, 3).

    masks  count only for single pixels: the colour of a block may reach into those beside it
    """
    if block == 1:
        return rgb_from_planes(clip, box, masks)
    return of_each_frame(lambda t, _: block_rgb(clip, t, box, block), clip)


def luma_in_blocks(clip: Clip, box: Box, block: int) -> np.ndarray:
    """The same of `luma_from_planes`, float32 (T, h, w)."""
    if block == 1:
        return luma_from_planes(clip, box)
    return of_each_frame(lambda _, frame: block_means(luma_from_planes(frame, box)[0], block), clip)


def of_each_frame(function: Callable[[int, Clip], np.ndarray], clip: Clip) -> np.ndarray:
    """What function(t, a clip of frame t alone) returns for each frame, in one array."""

    def of_frame(number: np.ndarray) -> tuple[np.ndarray]:
        (t,) = number.tolist()
        return (function(t, clip.frame(t))[None],)

    return frame_by_frame(of_frame, np.arange(len(clip)))[0]
