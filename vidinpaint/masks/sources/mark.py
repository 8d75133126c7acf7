"""Logos and watermarks, found by looking at the clip."""

from dataclasses import dataclass
from functools import partial
from typing import ClassVar

from vidinpaint.core.settings import setting
from vidinpaint.detection.area import Area
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.find import find_marks
from vidinpaint.detection.marks.jumps import in_sections, without_gaps
from vidinpaint.marks.matte import MATTE
from vidinpaint.marks.restoration import RESTORATION
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.masks.sources.text import Text
from vidinpaint.weights.catalogue import Learned, Weights

DETAIL = 960  # pixels of the longer side of the picture in which letters are looked for, those of small logos


@dataclass(frozen=True)
class Mark(DetectingSource, Learned):
    """Logos and watermarks that stay at their place while the picture moves, or that come, go and jump as a whole.

    Where nothing moves: those that jump, lie in a corner or at a side, and faint ones in the middle or all over it.
    """

    area: str = setting("", "Only marks in it: corners, upper ... or a box x,y,w,h; several joined by '+'.")
    confidence: float = setting(0.5, "Marks that are less sure are left out.", low=0, high=1)

    known_weights: ClassVar[tuple[Weights, ...]] = (MATTE, RESTORATION)

    def __post_init__(self) -> None:
        super().__post_init__()
        Area.parse(self.area, "mark.area")

    def detect(self, footage: Footage) -> list[Detection]:
        """See `DetectingSource`."""
        area = Area.parse(self.area, "mark.area")
        found = in_sections(footage, partial(find_marks, find_lines=Text(size=DETAIL).finder()))
        return [
            mark
            for mark in without_gaps(found)
            if mark.confidence >= self.confidence
            and (not area.parts or area.holds(mark.box, footage.width, footage.height))
        ]
