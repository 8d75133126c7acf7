"""MatchShading: adds the shadows that pass over a mask to the exposure of the frames."""

from dataclasses import dataclass, replace
from functools import partial
from typing import ClassVar

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Window
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.numerics.resampling import block_any, block_means
from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.motion_choice import follows_object
from vidinpaint.propagation.shading.estimate import estimate_shading
from vidinpaint.propagation.shading.gains import Shading
from vidinpaint.propagation.thin_parts import are_strokes

LINES = 120  # of a frame, in which the light is measured
ALONG_LINES = partial(inpaint_array, Coherence(threshold=0.1, scale=6.0, rounds=2))  # for faint and soft edges


@dataclass(frozen=True)
class MatchShading(Settings):
    """Measures shadows and patches of light that pass over a mask, before a camera that rests or is held by hand.

    Not beside masks that move: these leave their outlines in the typical picture, and an object's own shadow must go.
    Across strokes, closing the seams is enough.
    """

    on: bool = setting(True, "Whether the shadows of clouds and of whoever passes by go on through masks that stay.")
    name: ClassVar[str] = "shading"
    phase: ClassVar[Phase] = "compute"

    def __call__(
        self, clip: Clip, frames: np.ndarray, crop_mask: np.ndarray, overall_exposure: Levels, window: Window
    ) -> Levels:
        if not self.on or follows_object(crop_mask) or are_strokes(crop_mask, clip.height // window.block):
            return overall_exposure
        block = max(1, round(min(clip.width, clip.height) / window.block / LINES))
        small = stacked(partial(block_means, side=block), frames)
        replace(overall_exposure, flat=None).level(small)  # vignetting is the same in all frames
        gains = estimate_shading(small, block_any(crop_mask, block), ALONG_LINES)
        return overall_exposure if gains is None else replace(overall_exposure, shading=Shading(gains, block))
