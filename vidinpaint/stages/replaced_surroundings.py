"""MeetSurroundings: no step remains where pixels beside the mask were replaced, but are not written."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.propagation.replaced_surroundings import meet_surroundings


@dataclass(frozen=True)
class MeetSurroundings:
    """Gives the background behind an object the light of the pixels beside its mask, where these were doubted."""

    name: ClassVar[str] = "surroundings"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "separated"

    def __call__(
        self, original: ReadPixels, crop_mask: np.ndarray, flow: FlowPair, window: Window, separated: Canvas
    ) -> Canvas:
        owned = window.owned
        if flow.background:
            passing = flow.cut(owned).passing_pixels(*crop_mask.shape[1:]) if flow.with_passing else None
            meet_surroundings(
                separated.pixels, lambda t, box: original(owned.start + t, box), crop_mask[owned], passing
            )
        return separated
