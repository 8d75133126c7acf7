"""MatchExposure, CompensateExposure and RestoreExposure: the frames of a window have one exposure while inpainted."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.threads import in_threads, one_opencv_thread
from vidinpaint.propagation.bands.find import find_bands
from vidinpaint.propagation.exposure import Levels, match_exposure
from vidinpaint.propagation.exposure_change import Thumbnail, thumbnail_size
from vidinpaint.propagation.highlights import recover_highlights
from vidinpaint.propagation.lighting.estimate import estimate_lighting
from vidinpaint.propagation.vignetting import vignetting_of
from vidinpaint.video.pixels.colour import downscaled_rgb


@dataclass(frozen=True)
class MatchExposure(Settings):
    """Measures how brightness and white balance change from frame to frame, on the known pixels of whole frames."""

    on: bool = setting(True, "Whether to compensate changes of exposure, white balance and light, and rolling bands.")
    name: ClassVar[str] = "exposure"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, mask: np.ndarray, crop: Box, crop_mask: np.ndarray) -> Levels:
        if not (self.on and crop_mask.any()):
            return Levels.none(len(clip))
        return exposure_of(thumbnails_of(clip, mask)).placed(crop, (clip.width, clip.height), crop_mask.shape[1:])


def thumbnails_of(clip: Clip, masks: np.ndarray) -> list[Thumbnail]:
    """Those of all frames, without what is under the masks bool (T, H, W)."""
    size = thumbnail_size(clip.height, clip.width)
    return in_threads(lambda t: Thumbnail.of(*downscaled_rgb(clip, t, masks[t], size)), range(len(clip)))


def exposure_of(thumbnails: Sequence[Thumbnail], with_vignetting: bool = False) -> Levels:
    """The exposure of every frame, its rolling bands and its lighting; not yet `placed`."""
    motion = Dis().between
    with one_opencv_thread():
        if bands := find_bands(thumbnails, motion):
            thumbnails = [Thumbnail.of(one.pixels * gains, one.known) for one, gains in zip(thumbnails, bands.gains)]
        vignetting = vignetting_of(thumbnails, motion) if with_vignetting else 0.0
        levels = replace(match_exposure(thumbnails, motion), vignetting=vignetting)
        lighting = estimate_lighting(thumbnails, _levelled(thumbnails, levels), motion)
    return replace(levels, bands=bands, lighting=lighting)


def _levelled(thumbnails: Sequence[Thumbnail], levels: Levels) -> np.ndarray:
    """float32 (T, h, w, 3): their pixels in one exposure."""
    pixels = np.stack([one.pixels for one in thumbnails])
    height, width = pixels.shape[1:3]
    levels.placed(Box(0, 0, width, height), (width, height), (height, width)).level(pixels)
    return pixels


@dataclass(frozen=True)
class CompensateExposure:
    """Brings all frames to one exposure; what a flash has burnt out comes from the frames beside it."""

    name: ClassVar[str] = "compensate_exposure"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "frames"

    def __call__(self, frames: np.ndarray, crop_mask: np.ndarray, exposure: Levels) -> np.ndarray:
        exposure.level(frames)
        with one_opencv_thread():
            recover_highlights(frames, crop_mask, exposure, Dis().between)
        return frames


@dataclass(frozen=True)
class RestoreExposure:
    """Returns every frame to its own exposure."""

    name: ClassVar[str] = "restore_exposure"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "whole"

    def __call__(self, window: Window, exposure: Levels, whole: Canvas) -> Canvas:
        exposure.cut(window.owned).restore(whole.pixels)
        return whole
