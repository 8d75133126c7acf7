"""CollectWritten: all that is changed in a window, for the layer and the report."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.graph import Phase
from vidinpaint.stages.remnants import Patch
from vidinpaint.stages.ringing import TextRim


@dataclass(frozen=True)
class CollectWritten:
    """The mask of a window with the rims of text and the patches of remnants: bool (T, H, W), True = changed."""

    name: ClassVar[str] = "collect_written"
    phase: ClassVar[Phase] = "merge"

    def __call__(
        self, mask: np.ndarray, text_rims: Sequence[TextRim] = (), patches: Sequence[Patch] = ()
    ) -> np.ndarray:
        parts: list[TextRim | Patch] = [*text_rims, *patches]
        written = mask.copy() if parts else mask
        for part in parts:
            written[part.t, *part.box.slices] |= part.region
        return written
