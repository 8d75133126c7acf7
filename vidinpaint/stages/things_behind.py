"""ShowThingsBehind: what passes by behind a removed object is shown whole."""

from dataclasses import dataclass
from functools import partial
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.propagation.passers_by import show_passers_by


@dataclass(frozen=True)
class ShowThingsBehind:
    """Completes those of whom the object hides a part, such as somebody who walks behind it, along their own motion.

    That is needed where the background of a mask that stays was completed without them. Those whom `FindLayers` has
    followed are gone from the frames by now.
    """

    name: ClassVar[str] = "things_behind"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "seamless"

    def __call__(
        self, original: ReadPixels, crop_mask: np.ndarray, flow: FlowPair, window: Window, seamless: Canvas
    ) -> Canvas:
        passing = flow.passing_pixels(*crop_mask.shape[1:])
        if passing is None or not passing.any():
            return seamless
        if flow.with_passing:
            along_lines = partial(inpaint_array, Coherence())
            show_passers_by(original, crop_mask, passing, flow, seamless.pixels, window.owned, along_lines)
        return Canvas(seamless.pixels, seamless.source, doubted=passing[window.owned], luma=seamless.luma)
