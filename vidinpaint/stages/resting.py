"""PropagateAtRest and FindMoving: complete what the mask hides at places where nothing moves, and tell what is left."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Box, Window
from vidinpaint.planning.split_screen import screen_at
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.divider_line import continue_divider
from vidinpaint.propagation.full_size_luma import NO_LUMA, forget_luma, luma_codes
from vidinpaint.propagation.resting import propagate_at_rest, resting_places
from vidinpaint.propagation.thin_parts import are_strokes
from vidinpaint.video.pixels.blocks import of_each_frame
from vidinpaint.video.pixels.colour import luma_from_planes


@dataclass(frozen=True)
class PropagateAtRest:
    """Takes masked pixels from the same place in other frames, where camera and background rest.

    The canvas holds all frames that were read; what moves, or is hidden in all of them, stays unfilled. Where
    the window is inpainted in blocks, the canvas has their luma at full size. The divider of a split screen is
    continued along itself where no frame shows it.
    """

    name: ClassVar[str] = "propagate_at_rest"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "compensated"

    def __call__(
        self, clip: Clip, crop: Box, window: Window, timeline: Timeline, compensated: np.ndarray, crop_mask: np.ndarray
    ) -> Canvas:
        luma = _full_size_luma(clip, crop, crop_mask, window.block) if window.block > 1 else None
        canvas = Canvas(compensated, crop_mask * np.uint8(Source.UNFILLED), luma=luma)
        if not crop_mask.any():
            return canvas
        if (crop_mask != crop_mask[0]).any():  # or no frame shows what another one hides
            _fill_at_rest(canvas, crop_mask, not are_strokes(crop_mask, clip.height // window.block))
        screen = screen_at(timeline.split_screens, window.start)
        return _with_divider(canvas) if screen and screen.is_divider(crop, clip.width, clip.height) else canvas


def _fill_at_rest(canvas: Canvas, masks: np.ndarray, strict: bool) -> None:
    """Changes the canvas; see `resting_places`."""
    resting = resting_places(canvas.pixels, masks, strict)
    if (resting & masks).any():
        unknown = masks.copy()
        propagate_at_rest(canvas.pixels, unknown, resting, canvas.luma)
        canvas.source[masks & ~unknown] = Source.PROPAGATED


def _with_divider(canvas: Canvas) -> Canvas:
    """Changes the canvas."""
    unknown = canvas.unfilled
    continue_divider(canvas.pixels, unknown)
    if canvas.luma is not None:
        continue_divider(canvas.luma[..., None], canvas.luma == NO_LUMA)
    canvas.source[canvas.unfilled & ~unknown] = Source.SYNTHESISED
    return canvas


def _full_size_luma(clip: Clip, crop: Box, masks: np.ndarray, block: int) -> np.ndarray:
    """That of a crop, unknown in the blocks of the masks bool (T, h, w)."""

    def of_frame(t: int, frame: Clip) -> np.ndarray:
        luma = luma_codes(luma_from_planes(frame, crop)[0], block)
        forget_luma(luma, masks[t])
        return luma

    return of_each_frame(of_frame, clip)


@dataclass(frozen=True)
class FindMoving:
    """The masked pixels that were not found at rest, and are followed along the flow: bool (T, h, w)."""

    name: ClassVar[str] = "find_moving"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, at_rest: Canvas, crop_mask: np.ndarray) -> np.ndarray:
        moving = at_rest.unfilled
        return crop_mask if np.array_equal(moving, crop_mask) else moving  # the same array takes no more memory
