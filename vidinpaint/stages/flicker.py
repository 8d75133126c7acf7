"""ReduceFlicker: evens out what the inpainted pixels do from one frame to the next."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.checking.moving_texture import is_moving_texture
from vidinpaint.core.canvas import Canvas
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Window
from vidinpaint.flow.dis import Dis
from vidinpaint.propagation.flicker import reduce_flicker


@dataclass(frozen=True)
class ReduceFlicker(Settings):
    """Spreads sudden changes under the mask over a few frames, along the flow.

    Not amid spray or restless water, which are meant to change.
    """

    on: bool = setting(True, "Whether inpainted pixels that jump from frame to frame are evened out.")
    name: ClassVar[str] = "flicker"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "completed"

    def __call__(self, moving: np.ndarray, flow: FlowPair, window: Window, completed: Canvas) -> Canvas:
        if not self.on or flow.static.all():
            return completed
        inpainted = moving[window.owned]
        if not is_moving_texture(completed.pixels, inpainted, flow, Dis().between):
            reduce_flicker(completed.pixels, inpainted, flow.cut(window.owned))
        return completed
