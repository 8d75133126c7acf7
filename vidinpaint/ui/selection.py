"""`Item`: one thing that the user has marked; a `Selection` is all of them.

Both are never changed: each edit makes a new selection, so that undo is a step back in a list.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Literal

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw
from vidinpaint.masks.growing import AUTO, grown

ItemKind = Literal["object", "area", "text", "mark"]


@dataclass(frozen=True, eq=False)
class Item:
    """One thing to remove.

    number      its name in requests, never used twice
    kind        an object that is followed, an area drawn for all frames, or text or a mark that was found
    detections  where it is; empty for an area
    area        bool (H, W), True = inpaint, of an area
    box, frame  the box around an object, and the frame in which it was drawn
    corrected   masks bool (H, W) of an object that the user has corrected, by frame
    is_stale    whether a corrected mask has not been followed yet
    """

    number: int
    kind: ItemKind
    detections: tuple[Detection, ...] = ()
    area: np.ndarray | None = None
    box: Box | None = None
    frame: int = 0
    corrected: Mapping[int, np.ndarray] = field(default_factory=dict)
    is_stale: bool = False

    def mask(self, frame: int, height: int, width: int) -> np.ndarray:
        """bool (H, W), True = inpaint, in one frame."""
        if self.area is not None:
            return self.area
        if frame in self.corrected:
            return self.corrected[frame]
        return np.asarray(draw(self.detections, frame, frame + 1, height, width)[0])

    def spans(self) -> list[tuple[int, int]]:
        """The frames start:stop in which it is; empty for an area, which is in all."""
        return [(one.start, one.stop) for one in self.detections]


Selection = tuple[Item, ...]


def objects_apart(selection: Selection) -> list[Selection]:
    """The objects and the rest, if both mark something; else all. Only objects have shadows and missed parts."""
    objects = tuple(item for item in selection if item.kind == "object")
    rest = tuple(item for item in selection if item.kind != "object" and (item.area is None or item.area.any()))
    return [objects, rest] if objects and rest else [selection]


def selected_mask(
    selection: Iterable[Item], frame: int, height: int, width: int, widen_objects: bool = False
) -> np.ndarray:
    """bool (H, W), True = inpaint: all items together in one frame.

    widen_objects  widen the masks of objects, which end at their edge, by as much as their size asks for
    """
    union = np.zeros((height, width), bool)
    for item in selection:
        mask = item.mask(frame, height, width)
        union |= grown(mask, AUTO) if widen_objects and item.kind == "object" and mask.any() else mask
    return union
