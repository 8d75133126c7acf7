"""Marks as values of JSON, exactly, and back."""

import base64
import zlib
from typing import Any

import numpy as np

from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.marks.template import Means, Template

_KINDS = {"float32": np.float32, "bool": np.bool_}


def to_json(marks: Marks) -> list[dict[str, Any]]:
    """Every mark, as values of JSON; a later phase of the same mark is without its pixels."""
    return [
        {
            "x": mark.x,
            "y": mark.y,
            "start": mark.start,
            "stop": mark.stop,
            "confidence": mark.confidence,
            "known": mark.known,
            "still": mark.still,
            "on_panel": mark.on_panel,
            "strength": _packed(mark.strength),
            **({} if before and before.template is mark.template else _pixels_of(mark)),
        }
        for before, mark in zip((None, *marks.placed), marks.placed)
    ]


def from_json(values: list[dict[str, Any]]) -> Marks:
    """What `to_json` wrote. Raises ValueError, TypeError or KeyError for anything else."""
    placed: list[PlacedMark] = []
    for one in values:
        if "alpha" in one or not placed:
            names = ("alpha", "colour", "deviation", "support", "given")
            alpha, colour, deviation, support, given = (_unpacked(one[name]) for name in names)
            template = Template(alpha, colour, deviation, one["means"] and Means(*map(_unpacked, one["means"])))
        place = one["x"], one["y"], one["start"], one["stop"]
        kind = one["confidence"], one["known"], one["still"], one["on_panel"]
        placed.append(PlacedMark(template, support, given, *place, _unpacked(one["strength"]), *kind))
    return Marks(tuple(placed))


def _pixels_of(mark: PlacedMark) -> dict[str, Any]:
    return {
        "support": _packed(mark.support),
        "given": _packed(mark.given),
        "alpha": _packed(mark.template.alpha),
        "colour": _packed(mark.template.colour),
        "deviation": _packed(mark.template.deviation),
        "means": mark.template.means and [_packed(part) for part in mark.template.means],
    }


def _packed(array: np.ndarray) -> list[Any]:
    data = base64.b64encode(zlib.compress(np.ascontiguousarray(array).tobytes())).decode("ascii")
    return [str(array.dtype), list(array.shape), data]


def _unpacked(packed: list[Any]) -> np.ndarray:
    kind, shape, data = packed
    try:
        values = zlib.decompress(base64.b64decode(data))
    except zlib.error as error:
        raise ValueError("expected compressed values") from error
    return np.frombuffer(values, _KINDS[kind]).reshape(shape)
