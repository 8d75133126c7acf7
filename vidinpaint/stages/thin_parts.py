"""WeighThinParts: letters, wires and other thin parts of masks are also told by what is beside them."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.propagation.thin_parts import weigh_thin_parts


@dataclass(frozen=True)
class WeighThinParts:
    """Replaces thin parts of masks smoothly where other frames do not show what is there, such as moving people."""

    name: ClassVar[str] = "thin_parts"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "completed"

    def __call__(self, moving: np.ndarray, window: Window, completed: Canvas) -> Canvas:
        if completed.mismatch is None:
            return completed
        smooth = weigh_thin_parts(completed.pixels, moving[window.owned], completed.mismatch)
        return Canvas(completed.pixels, completed.source_with(Source.SYNTHESISED, smooth), luma=completed.luma)
