"""Composite: writes the inpainted pixels into the source's own planes."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import ClassVar

import cv2
import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import repeated
from vidinpaint.numerics.threads import copied, in_threads
from vidinpaint.propagation.detail import REACH, with_detail
from vidinpaint.propagation.full_size_luma import luma_codes
from vidinpaint.video.pixels.blocks import rgb_in_blocks
from vidinpaint.video.pixels.colour import composite_into_planes, luma_from_planes, luma_of


@dataclass(frozen=True)
class Composite(Settings):
    """Writes the inpainted pixels under the mask; every other sample stays exactly as it was decoded."""

    feather: int = setting(
        0,
        "Width, inwards from the mask's border, over which the result fades into the source; for masks that are larger"
        " than the object.",
        low=0, high=500, unit="pixels",
    )  # fmt: skip
    name: ClassVar[str] = "composite"
    phase: ClassVar[Phase] = "merge"

    def __call__(self, clip: Clip, mask: np.ndarray, finished: Sequence[Canvas], window: Window) -> Clip:
        owned = clip.cut(window.start, window.stop)
        if not window.crops:
            return owned
        planes = tuple(map(copied, owned.planes))
        result = replace(owned, planes=planes)
        for crop, canvas in zip(window.crops, finished):
            crop_mask = mask[window.owned][:, *crop.slices]
            if canvas.luma is None:
                weight = self.weight(crop_mask)
                composite_into_planes(planes, clip.format, clip.colour, crop, canvas.pixels, crop_mask, weight)
            else:
                self._write_blocks(result, crop, canvas, crop_mask)
        return result

    def _write_blocks(self, result: Clip, crop: Box, canvas: Canvas, masks: np.ndarray) -> None:
        """A frame at a time, and only around its mask: all of them at full size would take too much memory."""

        def write(t: int) -> None:
            around = bounding_box(canvas.source[t].astype(bool))
            if not around:
                return
            around = around.expanded(REACH, REACH, *canvas.source.shape[:0:-1])
            box = around.in_pixels(canvas.block, crop)
            frame, mask = result.frame(t), masks[t : t + 1, *box.within(crop).slices]
            pixels = _at_full_size(canvas, t, around, frame, box)[None]
            composite_into_planes(frame.planes, result.format, result.colour, box, pixels, mask, self.weight(mask))

        in_threads(write, range(len(masks)))

    def weight(self, mask: np.ndarray) -> np.ndarray | None:
        """Weight of the result float32 (T, h, w): 0 outside the mask, rising to 1 at `feather` pixels from its border.

        mask  bool (T, h, w). Without `feather` None: 1 under all of the mask
        """
        if not self.feather:
            return None
        distance = np.stack([cv2.distanceTransform(frame.astype(np.uint8), cv2.DIST_L2, 5) for frame in mask])
        return np.clip(distance / (self.feather + 1), 0, 1).astype(np.float32)


def _at_full_size(canvas: Canvas, t: int, around: Box, frame: Clip, box: Box) -> np.ndarray:
    """float32 (H, W, 3): a box of a frame, which is `around` in the blocks of the canvas's frame t.

    Enlarging mixes neighbours; those beside the mask are the frame's, since the canvas may lack a passer-by there.
    """
    assert canvas.luma is not None
    block, inpainted = canvas.block, canvas.source[t][around.slices].astype(bool)
    shown = rgb_in_blocks(frame, box, block, inpainted[None])[0]
    blocks = pixels_where(inpainted, canvas.pixels[t][around.slices], shown)
    luma = luma_codes(luma_from_planes(frame, box)[0], block)
    own = canvas.luma[t, block * around.y :, block * around.x :][: len(luma), : luma.shape[1]]
    np.copyto(luma, own, where=repeated(inpainted, block))
    return with_detail(blocks, luma_of(blocks, frame.colour), luma)[: box.height, : box.width]
