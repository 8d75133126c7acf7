"""Check: measures the inpainted crop, and judges whether a viewer would notice the inpainting."""

from dataclasses import dataclass, replace
from typing import ClassVar

import cv2
import numpy as np

from vidinpaint.checking.measures import changed, measure
from vidinpaint.checking.place import place_in_picture
from vidinpaint.checking.record import FrameCheck
from vidinpaint.checking.verdict import CropCheck, judge
from vidinpaint.core.canvas import Canvas
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import resized_flow
from vidinpaint.numerics.threads import frame_by_frame, in_threads

FAST_FLOW = Dis("ultrafast")
"""Estimates flow at half size: warping errors along better flow say no more (docs/checking.md)."""


@dataclass(frozen=True)
class Check(Settings):
    """Compares the inpainted pixels of a crop with those around the mask; needs no truth."""

    tolerance: float = setting(1.0, "Factor on the limits: above 1 is more tolerant, below 1 is stricter.", above=0)
    retries: bool = setting(True, "Whether windows with a visible seam are finished again, with closed borders.")
    name: ClassVar[str] = "check"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, frames: np.ndarray, mask: np.ndarray, crop: Box, finished: Canvas, window: Window) -> CropCheck:
        crop_mask = mask[window.owned][:, *crop.slices]
        place = _place(crop_mask, crop, *mask.shape[1:])
        clip = frames[window.owned]
        visible = _visible(clip, crop_mask, finished)

        def with_change(check: FrameCheck) -> FrameCheck:
            t = check.index - window.start
            return replace(check, changed=changed(clip[t], visible.pixels[t], crop_mask[t]))

        return judge(tuple(in_threads(with_change, measure(visible, window.start, _motion))), self.tolerance, place)


def _place(crop_mask: np.ndarray, crop: Box, height: int, width: int) -> str:
    """Where in the picture the mask of a crop is, over all its frames; empty without a mask."""
    box = bounding_box(np.logical_or.reduce(crop_mask))
    return place_in_picture(replace(box, x=crop.x + box.x, y=crop.y + box.y), width, height) if box else ""


def _visible(frames: np.ndarray, mask: np.ndarray, finished: Canvas) -> Canvas:
    """The canvas as viewers will see it: original pixels outside the mask, even where more was inpainted."""

    def seen(
        frame: np.ndarray, inside: np.ndarray, pixels: np.ndarray, source: np.ndarray
    ) -> tuple[np.ndarray, np.ndarray]:
        return pixels_where(inside, pixels.astype(frame.dtype, copy=False), frame), source * inside

    return Canvas(*frame_by_frame(seen, frames, mask, finished.pixels, finished.source))


def _motion(frame: np.ndarray, following: np.ndarray) -> np.ndarray:
    """Flow float32 (h, w, 2) between two grey uint8 frames (h, w), estimated at half size."""
    height, width = frame.shape
    size = (max(1, width // 2), max(1, height // 2))
    half = (cv2.resize(image, size, interpolation=cv2.INTER_AREA) for image in (frame, following))
    return resized_flow(FAST_FLOW.between(*half), frame.shape)
