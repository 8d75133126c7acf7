"""`with_masks`: the values of the plan phase, with the masks that a user names for some frames of a clip."""

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace
from fractions import Fraction
from typing import Any

import numpy as np

from vidinpaint.core.errors import MaskError
from vidinpaint.core.graph import MASKS, Graph
from vidinpaint.core.progress import Progress
from vidinpaint.core.ranges import Range
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.video.readers import Reader

FIT = "mask_fit"
_OF_MASKS = "detections", FIT
"""Values of the plan phase that are made from the masks, beside these themselves."""


def with_masks(
    frames: Range, specs: Sequence[MaskSpec], graph: Graph, reader: Reader, values: Mapping[str, Any],
    progress: Progress,
) -> dict[str, Any]:  # fmt: skip
    """The values with the masks of the frames start:stop, and what is made from these; other frames have none.

    values   of the plan phase by name, such as the timeline
    """
    timeline = values["timeline"]  # `MakePlan` reads it by this name
    known = {name: value for name, value in values.items() if name not in _OF_MASKS}
    made = planned(graph, reader, known, limited(specs, frames, timeline.pts, reader), progress)
    masks: Masks = made[MASKS]
    masks.check_that_files_mark_something()
    return made


def planned(
    graph: Graph, reader: Reader, known: Mapping[str, Any], specs: Sequence[MaskSpec], progress: Progress
) -> dict[str, Any]:
    """All values of the plan phase by name, of which some are known."""
    inputs = {"reader": reader, "mask_specs": specs, "closed_groups": None, "progress": progress}
    made = graph.run("plan", {**known, **inputs}, lambda _: nullcontext(), keep=True, known=known)
    return {name: made[name] for name in graph.names("plan")}


def limited(specs: Sequence[MaskSpec], frames: Range, pts: np.ndarray, reader: Reader) -> list[MaskSpec]:
    """The masks that apply to the frames start:stop, and only to these: what searches the clip searches no more of it.

    pts   int64 (T,): the time stamps of all frames. Raises MaskError where no mask is left.
    """
    zero, base = reader.locate(pts).zero, reader.info.time_base

    def seconds(frame: int) -> Fraction:
        return (int(pts[frame]) - zero) * base

    start, stop = seconds(frames[0]), seconds(frames[1]) if frames[1] < len(pts) else None
    found = []
    for spec in specs:
        begin, ends = max(spec.start, start), [end for end in (spec.stop, stop) if end is not None]
        if not ends or begin < min(ends):
            found.append(replace(spec, start=begin, stop=min(ends, default=None)))
    if not found:
        actual = " and ".join(f"{spec.name} from {float(spec.start):.2f} s on" for spec in specs)
        raise MaskError("a mask for some frame of the span", actual, "Correct the time behind the @ of the mask.")
    return found
