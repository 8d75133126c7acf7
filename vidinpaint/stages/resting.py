"""PropagateAtRest and FindMoving: complete what the mask hides at places where nothing moves, and tell what is left."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.graph import Phase
from vidinpaint.propagation.resting import propagate_at_rest, resting_places


@dataclass(frozen=True)
class PropagateAtRest:
    """Takes masked pixels from the same place in other frames, where camera and background rest.

    The canvas holds all frames that were read; what moves, or is hidden in all of them, stays unfilled.
    """

    name: ClassVar[str] = "propagate_at_rest"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "compensated"

    def __call__(self, compensated: np.ndarray, crop_mask: np.ndarray) -> Canvas:
        source = crop_mask * np.uint8(Source.UNFILLED)
        if not crop_mask.any():
            return Canvas(compensated, source)
        resting = resting_places(compensated, crop_mask)
        if (resting & crop_mask).any():
            unknown = crop_mask.copy()
            propagate_at_rest(compensated, unknown, resting)
            source[crop_mask & ~unknown] = Source.PROPAGATED
        return Canvas(compensated, source)


@dataclass(frozen=True)
class FindMoving:
    """The masked pixels that were not found at rest, and are followed along the flow: bool (T, h, w)."""

    name: ClassVar[str] = "find_moving"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, at_rest: Canvas, crop_mask: np.ndarray) -> np.ndarray:
        return at_rest.unfilled if at_rest.is_from(Source.PROPAGATED).any() else crop_mask  # which takes no memory
