"""`mask_groups`: which of several masks are fitted to the picture together.

An object's masks are widened and its shadow is removed; a box or subtitles beside them must stay as they were given.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Literal

import numpy as np

from vidinpaint.masks.layers import Layer
from vidinpaint.masks.specs import MaskSpec

TRACK = "track"  # the mask source whose masks follow an object, and are wide enough
Origin = Literal["drawn", "tracked", "other"]
"""Files and arrays, which may outline an object; `TRACK`; boxes, text and marks, which are taken as they are."""


def mask_groups(specs: Sequence[MaskSpec], layers: Sequence[Layer]) -> list[tuple[Origin, list[int]]]:
    """The origin and the indices of each group: all of one origin, but each drawn mask that changes is on its own."""
    groups: dict[tuple[Origin, int | None], list[int]] = {}
    for index, (spec, layer) in enumerate(zip(specs, layers)):
        origin = _origin(spec)
        is_alone = origin == "drawn" and not isinstance(layer.mask, np.ndarray)
        if layer.first < layer.stop:
            groups.setdefault((origin, index if is_alone else None), []).append(index)
    return [(origin, indices) for (origin, _), indices in groups.items()]


def _origin(spec: MaskSpec) -> Origin:
    if isinstance(spec.source, (Path, np.ndarray)):
        return "drawn"
    return "tracked" if spec.kind == TRACK else "other"
