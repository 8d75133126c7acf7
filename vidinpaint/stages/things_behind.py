"""ShowThingsBehind: what passes by behind a removed object is shown whole."""

from dataclasses import dataclass
from typing import ClassVar

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.numerics.threads import copied
from vidinpaint.propagation.things_behind import show_things_behind


@dataclass(frozen=True)
class ShowThingsBehind:
    """Completes those of whom the object hides a part, such as somebody who walks behind it, along their own motion."""

    name: ClassVar[str] = "things_behind"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, at_rest: Canvas, flow: FlowPair, window: Window, seamless: Canvas) -> Canvas:
        passing = flow.passing_pixels(*at_rest.source.shape[1:])
        if passing is None or not passing.any():
            return seamless
        pixels, masks = copied(seamless.pixels), at_rest.inpainted
        shown = show_things_behind(at_rest.pixels, masks, flow, pixels, window.owned)
        return Canvas(
            pixels,
            seamless.source_with(Source.PROPAGATED, shown),
            doubted=shown | passing[window.owned],
        )
