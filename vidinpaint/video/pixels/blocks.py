"""A crop of large frames in blocks of pixels; no more than a frame at a time is converted at full size.

Blocks that reach beyond the crop are completed by repeating its edge.
"""

from collections.abc import Callable

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.window import Box
from vidinpaint.numerics.resampling import block_means, repeated
from vidinpaint.numerics.threads import frame_by_frame
from vidinpaint.video.pixels.colour import luma_from_planes, rgb_from_planes


def rgb_in_blocks(clip: Clip, box: Box, block: int, masks: np.ndarray | None = None) -> np.ndarray:
    """The means of `rgb_from_planes` in blocks of block x block pixels, float32 (T, h, w, 3); masks bool (T, h, w)."""
    if block == 1:
        return rgb_from_planes(clip, box, masks)

    def of_frame(t: int, frame: Clip) -> np.ndarray:
        whole = None if masks is None else repeated(masks[t : t + 1], block, box.height, box.width)
        return block_means(rgb_from_planes(frame, box, whole)[0], block)

    return of_each_frame(of_frame, clip)


def luma_in_blocks(clip: Clip, box: Box, block: int) -> np.ndarray:
    """The same of `luma_from_planes`, float32 (T, h, w)."""
    if block == 1:
        return luma_from_planes(clip, box)
    return of_each_frame(lambda _, frame: block_means(luma_from_planes(frame, box)[0], block), clip)


def of_each_frame(function: Callable[[int, Clip], np.ndarray], clip: Clip) -> np.ndarray:
    """What function(t, a clip of frame t alone) returns for each frame, in one array."""

    def of_frame(number: np.ndarray) -> tuple[np.ndarray]:
        (t,) = number.tolist()
        return (function(t, clip.cut(clip.first + t, clip.first + t + 1))[None],)

    return frame_by_frame(of_frame, np.arange(len(clip)))[0]
