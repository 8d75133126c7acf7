"""Detections as values of JSON, their masks as small PNG images, and back."""

import base64
from typing import Any

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, packed, unpacked


def to_json(detection: Detection) -> dict[str, Any]:
    """Everything about a detection, as values of JSON."""
    box = detection.box
    return {
        "kind": detection.kind,
        "start": detection.start,
        "stop": detection.stop,
        "box": [box.x, box.y, box.width, box.height],
        "confidence": round(detection.confidence, 3),
        "text": detection.text,
        "path": [list(corner) for corner in detection.path],
        "mask": _text(packed(detection.mask)),
        "shapes": [_text(shape) for shape in detection.shapes],
        "again": detection.again,
        "repeated": detection.repeated,
    }


def from_json(values: dict[str, Any]) -> Detection:
    """What `to_json` wrote. Raises ValueError, TypeError, KeyError or MaskError for anything else."""
    return Detection(
        values["kind"],
        values["start"],
        values["stop"],
        Box(*values["box"]),
        unpacked(base64.b64decode(values["mask"])),
        values["confidence"],
        values["text"],
        tuple((x, y) for x, y in values["path"]),
        tuple(base64.b64decode(shape) for shape in values["shapes"]),
        values["again"],
        values["repeated"],
    )


def _text(image: bytes) -> str:
    return base64.b64encode(image).decode("ascii")
