"""`windows_of_span`: the windows in which a span of a clip is computed again."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from vidinpaint.core.errors import SettingError
from vidinpaint.core.graph import PLAN, Graph
from vidinpaint.core.window import Window
from vidinpaint.masks.masks import Masks
from vidinpaint.planning.timeline import Timeline
from vidinpaint.stages.plan import MakePlan
from vidinpaint.video.readers import Reader


def windows_of_span(
    graph: Graph, reader: Reader, masks: Masks, values: Mapping[str, Any], start: int, stop: int
) -> Iterator[Window]:
    """Windows that own the frames start:stop and nothing else, in order, with frames around them as context.

    values   of the plan phase of the whole clip, by name; the shots are those of its plan
    """
    planner = graph[PLAN]
    if not isinstance(planner, MakePlan):
        actual = type(planner).__name__
        raise SettingError("a pipeline with the stage MakePlan", actual, "Inpaint the whole clip again.")
    planner = planner.fitted()
    timeline: Timeline = values["timeline"]  # `MakePlan` reads it by this name
    room, mask_fit = values.get("mask_boxes"), values.get("mask_fit")
    for shot, (first, last) in enumerate(values[PLAN].shots):
        if start < last and first < stop:
            surrounded = max(first, start - planner.context), min(last, stop + planner.context)
            for window in planner.windows(reader, masks, room, timeline, [surrounded], mask_fit):
                if part := window.part(start, stop):
                    yield replace(part, shot=shot)
