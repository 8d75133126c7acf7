"""The values of the plan phase as JSON, so that the clip is scanned by one worker only."""

from collections.abc import Callable
from dataclasses import asdict, astuple
from fractions import Fraction
from typing import Any

import numpy as np

from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.detection.detection import Detections
from vidinpaint.detection.json_form import from_json, to_json
from vidinpaint.marks import json_form as marks_json
from vidinpaint.marks.placed import Marks
from vidinpaint.masks.fit import MaskFit
from vidinpaint.planning.split_screen import SplitScreen
from vidinpaint.planning.timeline import Timeline


def known_values(values: dict[str, Any]) -> dict[str, Any]:
    """The values of the plan phase that JSON can represent, by name."""
    writers: dict[type, Callable[[Any], dict[str, Any]]] = {
        Timeline: _timeline_json,
        Detections: _detections_json,
        Marks: _marks_json,
        MaskFit: _mask_fit_json,
        Plan: _plan_json,
    }
    return {name: writers[type(value)](value) for name, value in values.items() if type(value) in writers}


def read_values(written: dict[str, Any]) -> dict[str, Any]:
    """Read what `known_values` returned. Raises ValueError, TypeError, KeyError or MaskError for anything else."""
    readers: dict[str, Callable[[dict[str, Any]], Any]] = {
        "timeline": _timeline,
        "detections": _detections,
        "marks": _marks,
        "mask_fit": _mask_fit,
        "plan": _plan,
    }
    return {name: readers[value["kind"]](value) for name, value in written.items()}


def _timeline_json(timeline: Timeline) -> dict[str, Any]:
    return {
        "kind": "timeline",
        "pts": timeline.pts.tolist(),
        "time_base": str(timeline.time_base),
        "shots": timeline.shots,
        "motion": timeline.motion.tolist(),  # float32 to float64 and back is exact
        "picture": timeline.picture and astuple(timeline.picture),
        "field_delays": None if timeline.field_delays is None else timeline.field_delays.tolist(),
        "split_screens": [astuple(screen) for screen in timeline.split_screens],
    }


def _timeline(written: dict[str, Any]) -> Timeline:
    pts, motion = np.array(written["pts"], np.int64), np.array(written["motion"], np.float32)
    picture = written["picture"] and Box(*written["picture"])
    delays = np.array(written["field_delays"], np.float32) if written.get("field_delays") else None
    screens = tuple(
        SplitScreen(start, stop, tuple(columns), tuple(rows))
        for start, stop, columns, rows in written.get("split_screens", ())
    )
    return Timeline(pts, Fraction(written["time_base"]), _ranges(written["shots"]), motion, picture, delays, screens)


def _detections_json(detections: Detections) -> dict[str, Any]:
    return {
        "kind": "detections",
        "of_mask": [None if found is None else [*map(to_json, found)] for found in detections.of_mask],
    }


def _detections(written: dict[str, Any]) -> Detections:
    of_mask = written["of_mask"]
    return Detections(tuple(None if found is None else tuple(map(from_json, found)) for found in of_mask))


def _marks_json(marks: Marks) -> dict[str, Any]:
    return {"kind": "marks", "placed": marks_json.to_json(marks)}


def _marks(written: dict[str, Any]) -> Marks:
    return marks_json.from_json(written["placed"])


def _mask_fit_json(fit: MaskFit) -> dict[str, Any]:
    return {"kind": "mask_fit", **asdict(fit)}


def _mask_fit(written: dict[str, Any]) -> MaskFit:
    readers: dict[type, Callable[[Any], Any]] = {bool: bool, int: int, tuple: _ranges}
    kinds = {name: type(default) for name, default in asdict(MaskFit()).items() if name != "groups"}
    groups = tuple(map(_mask_fit, written.get("groups", ())))
    return MaskFit(**{name: readers[kind](written[name]) for name, kind in kinds.items()}, groups=groups)


def _plan_json(plan: Plan) -> dict[str, Any]:
    return {
        "kind": "plan",
        "pts": plan.pts.tolist(),
        "time_base": str(plan.time_base),
        "shots": plan.shots,
        "windows": [astuple(window) for window in plan.windows],
        "copied": plan.copied,
        "notes": plan.notes,
    }


def _plan(written: dict[str, Any]) -> Plan:
    windows = tuple(_window(row) for row in written["windows"])
    pts, copied = np.array(written["pts"], np.int64), _ranges(written["copied"])
    notes = tuple(map(str, written["notes"]))
    return Plan(pts, Fraction(written["time_base"]), _ranges(written["shots"]), windows, copied, notes)


def _ranges(written: list[list[int]]) -> tuple[tuple[int, int], ...]:
    return tuple((int(start), int(stop)) for start, stop in written)


def _window(row: list[Any]) -> Window:
    index, shot, start, stop, first, last, crops, block = row
    return Window(index, shot, start, stop, first, last, tuple(Box(*crop) for crop in crops), int(block))
