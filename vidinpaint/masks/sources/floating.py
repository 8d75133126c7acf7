"""A mark that floats over the picture, followed from a box in one frame."""

from dataclasses import dataclass
from typing import ClassVar

from vidinpaint.core.errors import MaskError
from vidinpaint.core.settings import setting
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.floating.find import find_floating
from vidinpaint.detection.footage import Footage
from vidinpaint.masks.key_masks import box_in, frame_of
from vidinpaint.masks.sources.interface import DetectingSource, ReadMasks, TargetClip

REMEDY = "Write floating:x,y,width,height@TIME, a box around the mark at a time at which it is clearly seen."


@dataclass(frozen=True)
class Floating(DetectingSource):
    """A logo or a word that drifts, bounces or scrolls over the picture, found everywhere from one box around it."""

    takes_time: ClassVar[bool] = True

    box: str = setting("", "Where the mark is at one moment: x,y,width,height@TIME.")

    def __post_init__(self) -> None:
        super().__post_init__()
        if not self.box.strip():
            raise MaskError("a box around the mark", "none", REMEDY)

    def detect(self, footage: Footage) -> list[Detection]:
        """See `DetectingSource`. Raises MaskError for a box that does not fit the clip, and WeightsError."""
        place, frame = frame_of(self.box, footage, REMEDY)
        box = box_in(place, footage, REMEDY)
        if box is None:
            raise MaskError("a box of four whole numbers", repr(place), REMEDY)
        return find_floating(footage, frame, box)

    def open(self, clip: TargetClip) -> ReadMasks:
        """See `MaskSource`."""
        read = super().open(clip)
        if not clip.detections:
            clip.note("try a box at a time at which the mark is over plain ground; an object needs track:BOX@TIME")
        return read
