"""PropagateAtRest and FindMoving: complete what the mask hides at places where nothing moves, and tell what is left."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Box, Window
from vidinpaint.numerics.resampling import repeated
from vidinpaint.propagation.full_size_luma import NO_LUMA, luma_codes
from vidinpaint.propagation.resting import propagate_at_rest, resting_places
from vidinpaint.video.pixels.blocks import of_each_frame
from vidinpaint.video.pixels.colour import luma_from_planes


@dataclass(frozen=True)
class PropagateAtRest:
    """Takes masked pixels from the same place in other frames, where camera and background rest.

    The canvas holds all frames that were read; what moves, or is hidden in all of them, stays unfilled. Where
    the window is inpainted in blocks, the canvas has their luma at full size.
    """

    name: ClassVar[str] = "propagate_at_rest"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "compensated"

    def __call__(self, clip: Clip, crop: Box, window: Window, compensated: np.ndarray, crop_mask: np.ndarray) -> Canvas:
        luma = _full_size_luma(clip, crop, crop_mask, window.block) if window.block > 1 else None
        canvas = Canvas(compensated, crop_mask * np.uint8(Source.UNFILLED), luma=luma)
        if not crop_mask.any():
            return canvas
        resting = resting_places(compensated, crop_mask)
        if (resting & crop_mask).any():
            unknown = crop_mask.copy()
            propagate_at_rest(compensated, unknown, resting, luma)
            canvas.source[crop_mask & ~unknown] = Source.PROPAGATED
        return canvas


def _full_size_luma(clip: Clip, crop: Box, masks: np.ndarray, block: int) -> np.ndarray:
    """That of a crop, unknown in the blocks of the masks bool (T, h, w)."""

    def of_frame(t: int, frame: Clip) -> np.ndarray:
        luma = luma_codes(luma_from_planes(frame, crop)[0], block)
        luma[repeated(masks[t], block)] = NO_LUMA
        return luma

    return of_each_frame(of_frame, clip)


@dataclass(frozen=True)
class FindMoving:
    """The masked pixels that were not found at rest, and are followed along the flow: bool (T, h, w)."""

    name: ClassVar[str] = "find_moving"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, at_rest: Canvas, crop_mask: np.ndarray) -> np.ndarray:
        return at_rest.unfilled if at_rest.is_from(Source.PROPAGATED).any() else crop_mask  # which takes no memory
