"""PropagateAtRest: completes what the mask hides at places where nothing moves."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.graph import Phase
from vidinpaint.numerics.threads import copied
from vidinpaint.propagation.resting import propagate_at_rest, resting_places


@dataclass(frozen=True)
class PropagateAtRest:
    """Takes masked pixels from the same place in other frames, where camera and background rest.

    The canvas holds all frames that were read; what moves, or is hidden in all of them, stays unfilled.
    """

    name: ClassVar[str] = "propagate_at_rest"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, compensated: np.ndarray, crop_mask: np.ndarray) -> Canvas:
        source = crop_mask * np.uint8(Source.UNFILLED)
        if not crop_mask.any():
            return Canvas(compensated, source)
        resting = resting_places(compensated, crop_mask)
        if not (resting & crop_mask).any():
            return Canvas(compensated, source)
        pixels, unknown = copied(compensated), crop_mask.copy()
        propagate_at_rest(pixels, unknown, resting)
        found = crop_mask & ~unknown
        if not found.any():
            return Canvas(compensated, source)  # the copy is large, and equal
        source[found] = Source.PROPAGATED
        return Canvas(pixels, source)
