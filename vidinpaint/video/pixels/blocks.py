"""A crop of large frames in blocks of pixels, a frame at a time.

Blocks that reach beyond the crop are completed by repeating its edge.
"""

from collections.abc import Callable

import numpy as np

from vidinpaint.core.clip import Clip, Colour
from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import per_channel
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import frame_by_frame
from vidinpaint.video.pixels.colour import block_rgb, luma_from_planes, luma_of, rgb_from_planes


def rgb_in_blocks(clip: Clip, box: Box, block: int, masks: np.ndarray | None = None) -> np.ndarray:
    """As `rgb_from_planes`, for blocks of block x block pixels: float32 (T, h, w, 3).

    masks  bool (T, h, w), of the blocks
    """
    if block == 1:
        return rgb_from_planes(clip, box, masks)

    def of_frame(t: int, _: Clip) -> np.ndarray:
        blocks = block_rgb(clip, t, box, block)
        if masks is not None and (clip.format.chroma_x or clip.format.chroma_y):
            _clean_beside(blocks, masks[t], clip.colour)
        return blocks

    return of_each_frame(of_frame, clip)


def _clean_beside(blocks: np.ndarray, mask: np.ndarray, colour: Colour) -> None:
    """Blocks float32 (h, w, 3) beside a mask keep their luma, and get the chroma of those beyond them; in place.

    Theirs holds colour from under the mask. Were they inpainted instead, the result would not meet them.
    """
    box = bounding_box(mask)
    if not box:
        return
    region = box.expanded(2, 2, *mask.shape[::-1]).slices
    near, leaked = blocks[region], dilate(mask[region], 1, "square")
    if not leaked.all():
        luma, beside = per_channel(luma_of(near, colour)), leaked & ~mask[region]
        near[beside] = np.clip(luma[beside] + push_pull(near - luma, ~leaked)[beside], 0, 1)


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
