"""One crop of a window: its frames as float RGB, the mask of what to inpaint in it, and whether that is an object."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.masks.fringe import frames_to_measure, fringe_width
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_any
from vidinpaint.video.pixels.blocks import rgb_in_blocks
from vidinpaint.video.pixels.colour import rgb_from_planes


@dataclass(frozen=True)
class FindCropsWithoutObjects:
    """Where only some of the masks outline objects: the crops of a window that hold none of these."""

    name: ClassVar[str] = "crops_without_objects"
    phase: ClassVar[Phase] = "read"

    def __call__(self, masks: Masks, window: Window) -> list[Box]:
        if not (masks.objects and window.crops):
            return []
        objects = masks.objects.read(window.start, window.stop)
        return [crop for crop in window.crops if not objects[:, *crop.slices].any()]


@dataclass(frozen=True)
class CropMask(Settings):
    """Cuts out the mask of a crop, with the pixels around it that its colours have mixed with: bool (T, h, w).

    True = inpaint. A mask that follows an object tightly leaves a fringe of the object's colours. Such pixels are
    inpainted too, so that they are not propagated, but only pixels of the mask itself are written. Where
    the window is inpainted in blocks, so is the mask: it holds every block of which it touches a pixel.
    """

    fringe: bool = setting(True, "Whether to look for a fringe of the object's colours around the mask, and remove it.")
    name: ClassVar[str] = "crop_mask"
    phase: ClassVar[Phase] = "compute"

    def __call__(
        self, clip: Clip, mask: np.ndarray, crop: Box, window: Window, covered: np.ndarray | None = None
    ) -> np.ndarray:
        """covered: bool (T, h, w), layers and overlays in the crop; they are no background, and are added."""
        crop_mask = mask[:, *crop.slices]
        if self.fringe:
            measured = frames_to_measure(crop_mask)
            frames = [rgb_from_planes(clip.frame(t), crop)[0] for t in measured]
            crop_mask = dilate(crop_mask, fringe_width(frames, crop_mask[measured]))
        return block_any(crop_mask if covered is None else crop_mask | covered, window.block)


@dataclass(frozen=True)
class CropFrames:
    """Cuts out a crop of the frames: float32 (T, h, w, 3) RGB in [0, 1], in the blocks of the window.

    Where colour is stored at half resolution, a pixel next to the mask shares its colour sample with a masked one. Such
    pixels keep their luma and get the colour of clean pixels nearby.
    """

    name: ClassVar[str] = "crop_frames"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, crop_mask: np.ndarray, crop: Box, window: Window) -> np.ndarray:
        return rgb_in_blocks(clip, crop, window.block, crop_mask)
