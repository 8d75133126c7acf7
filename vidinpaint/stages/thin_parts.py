"""WeighThinParts: letters, wires and other thin parts of masks are also told by what is beside them."""

from dataclasses import dataclass
from typing import ClassVar

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.numerics.threads import copied
from vidinpaint.propagation.thin_parts import weigh_thin_parts


@dataclass(frozen=True)
class WeighThinParts:
    """Replaces thin parts of masks smoothly where other frames do not show what is there, such as moving people."""

    name: ClassVar[str] = "thin_parts"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, at_rest: Canvas, window: Window, completed: Canvas) -> Canvas:
        if completed.mismatch is None:
            return completed
        frames, masks = at_rest.pixels[window.owned], at_rest.unfilled[window.owned]
        pixels = copied(completed.pixels)
        weight = weigh_thin_parts(frames, masks, pixels, completed.mismatch)
        return Canvas(pixels, completed.source_with(Source.SYNTHESISED, weight < 0.5))
