"""`look_around`: what the plan phase finds out about a clip, for a span only."""

from collections.abc import Sequence
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import numpy as np

from vidinpaint.core.closed_groups import ClosedGroups
from vidinpaint.core.errors import ClipError
from vidinpaint.core.graph import PLAN, Graph
from vidinpaint.core.phrases import quoted
from vidinpaint.core.progress import Progress
from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Plan
from vidinpaint.execution.redo.span_masks import limited
from vidinpaint.masks.groups import TRACK
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.planning.timeline import Timeline
from vidinpaint.video.readers import Reader
from vidinpaint.video.splicing.source_stream import shown_stamps

_TIMELINE = "timeline"  # `MakePlan` reads it by this name


def times_of(reader: Reader) -> np.ndarray:
    """int64 (T,): the time stamps of all frames of a source, of which none is decoded."""
    path = Path(reader.info.path)
    return shown_stamps(path) if path.is_file() else reader.stamps()


def look_around(
    span: Range, pts: np.ndarray, specs: Sequence[MaskSpec], graph: Graph, reader: Reader, progress: Progress
) -> dict[str, Any]:
    """The timeline and a plan without windows, by name; where possible, only the surroundings of the span are read.

    An object is tracked from a frame that may be anywhere: then the whole clip is read. pts: see `times_of`. Raises
    ClipError where frames cannot be decoded.
    """
    frames = ClosedGroups(pts, tuple(range(len(pts) + 1)))  # each is read without the others
    inputs = {
        "reader": reader,
        "mask_specs": limited(specs, span, pts, reader),
        "closed_groups": None if any(spec.kind == TRACK for spec in specs) else frames,
        "progress": progress,
    }
    others = [name for name in graph.names("plan") if name != _TIMELINE]
    timeline: Timeline = graph.run("plan", inputs, lambda _: nullcontext(), keep=True, known=others)[_TIMELINE]
    if not np.array_equal(timeline.pts, pts):
        remedy = "Inpaint it with --keep-work, which remembers the frames that can be read."
        raise ClipError("a clip without damage", f"{quoted(reader.info.path)}, in which frames are missing", remedy)
    plan = Plan(timeline.pts, timeline.time_base, timeline.shots, (), ((0, len(timeline)),))
    return {_TIMELINE: timeline, PLAN: plan}
