"""MeetSurroundings: no step remains where pixels beside the mask were replaced, but are not written."""

from dataclasses import dataclass, replace
from typing import ClassVar

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.numerics.threads import copied
from vidinpaint.propagation.replaced_surroundings import meet_surroundings


@dataclass(frozen=True)
class MeetSurroundings:
    """Gives the background behind an object the light of the pixels beside its mask, where these were doubted."""

    name: ClassVar[str] = "surroundings"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, at_rest: Canvas, flow: FlowPair, window: Window, steady: Canvas) -> Canvas:
        if not flow.background:
            return steady
        pixels = copied(steady.pixels)
        meet_surroundings(pixels, at_rest.pixels[window.owned], at_rest.inpainted[window.owned])
        return replace(steady, pixels=pixels)
