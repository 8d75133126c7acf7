"""Check: measures the inpainted crop, and judges whether a viewer would notice the inpainting."""

from dataclasses import dataclass, replace
from itertools import chain
from typing import ClassVar

import cv2
import numpy as np

from vidinpaint.checking.measures import changed, measure, surroundings
from vidinpaint.checking.place import place_in_picture
from vidinpaint.checking.record import FrameCheck
from vidinpaint.checking.verdict import CropCheck, judge
from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.orientation import Turn
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import block_any, resized_flow
from vidinpaint.numerics.threads import in_threads
from vidinpaint.video.pixels.blocks import luma_in_blocks, rgb_in_blocks
from vidinpaint.video.pixels.colour import luma_of
from vidinpaint.video.readers import Reader

PART = 8  # frames that are measured together: they take little memory, and a mask moves little in them
FAST_FLOW = Dis("ultrafast")
"""Estimates flow at half size: warping errors along better flow say no more (docs/checking.md)."""


@dataclass(frozen=True)
class Check(Settings):
    """Compares the inpainted pixels of a crop with those around the mask; needs no truth."""

    tolerance: float = setting(1.0, "Factor on the limits: above 1 is more tolerant, below 1 is stricter.", above=0)
    retries: bool = setting(True, "Whether windows with a visible seam are finished again, with closed borders.")
    name: ClassVar[str] = "check"
    phase: ClassVar[Phase] = "compute"

    def __call__(
        self, reader: Reader, clip: Clip, mask: np.ndarray, crop: Box, finished: Canvas, window: Window,
        covered: np.ndarray | None = None,
    ) -> CropCheck:  # fmt: skip
        """covered: layers and overlays. They are drawn later; until then they end at the mask, which is no seam."""
        owned, whole_mask = clip.cut(window.start, window.stop), mask[window.owned][:, *crop.slices]
        crop_mask = replaced = block_any(whole_mask, window.block)
        if covered is not None and covered.any():
            replaced = crop_mask | block_any(covered[window.owned], window.block)

        def part(start: int) -> list[FrameCheck]:
            frames, first = slice(start, start + PART + 1), window.start + start  # the last is compared with one more
            box = surroundings(crop_mask[frames])
            if not box:
                return []
            region = (frames, *box.slices)
            canvas = Canvas(finished.pixels[region], finished.source[region] * crop_mask[region])
            shown = owned.cut(first, first + PART + 1)
            checks = _checks(shown, box.in_pixels(window.block, crop), window.block, replaced[region], canvas)
            return [check for check in checks if check.index < first + PART]

        checks = tuple(chain(*in_threads(part, range(0, len(owned), PART))))
        return judge(checks, self.tolerance, _place(whole_mask, crop, clip, reader.info.turn))


def _checks(clip: Clip, box: Box, block: int, masks: np.ndarray, finished: Canvas) -> list[FrameCheck]:
    """Of a box of some frames as viewers will see it: the clip outside the masks, even where more was inpainted."""
    luma = luma_in_blocks(clip, box, block)
    for visible, mask, pixels in zip(luma, masks, finished.pixels):
        np.copyto(visible, luma_of(pixels, clip.colour), where=mask)
    checks = list(measure(luma, finished.source, clip.first, _motion))
    if checks:  # one frame tells enough of this
        t = checks[0].index - clip.first
        before = rgb_in_blocks(clip.frame(t), box, block)[0]
        checks[0] = replace(checks[0], changed=changed(before, finished.pixels[t], finished.source[t] > 0))
    return checks


def _place(crop_mask: np.ndarray, crop: Box, clip: Clip, turn: Turn) -> str:
    """Where in the picture, as players show it, the mask of a crop is over all its frames; empty without a mask."""
    box, size = bounding_box(np.logical_or.reduce(crop_mask)), (clip.width, clip.height)
    return place_in_picture(turn.box(box.moved(crop.x, crop.y), *size), *turn.size(*size)) if box else ""


def _motion(frame: np.ndarray, following: np.ndarray) -> np.ndarray:
    """Flow float32 (h, w, 2) between two grey uint8 frames (h, w), estimated at half size."""
    height, width = frame.shape
    size = (max(1, width // 2), max(1, height // 2))
    half = (cv2.resize(image, size, interpolation=cv2.INTER_AREA) for image in (frame, following))
    return resized_flow(FAST_FLOW.between(*half), frame.shape)
