"""An object that moves, followed from a box or a mask in one frame."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.errors import MaskError
from vidinpaint.core.settings import setting
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.masks.growing import AUTO, grown
from vidinpaint.masks.key_masks import REMEDY, read_keys
from vidinpaint.masks.sources.interface import DetectingSource, ReadMasks, TargetClip
from vidinpaint.tracking.detections import PART_OF_BOX, visible_spans
from vidinpaint.tracking.mask_network import TRACKING
from vidinpaint.tracking.object_in_box import U2NETP
from vidinpaint.tracking.picture_features import PICTURE_FEATURES
from vidinpaint.tracking.sam2 import SAM2_WEIGHTS
from vidinpaint.tracking.track import KeyMask
from vidinpaint.tracking.trackers import tracker_named
from vidinpaint.weights.catalogue import Learned, Weights


@dataclass(frozen=True)
class Track(DetectingSource, Learned):
    """A moving object, followed from a box around it or from a mask, in both directions and after cuts."""

    takes_time: ClassVar[bool] = True

    keys: str = setting(
        "", "Where the object is: x,y,width,height@TIME, mask.png@TIME or a folder of masks; several joined by '+'."
    )
    tight: bool = setting(False, "Whether masks end at the object's edge; otherwise they are wider, as removal needs.")
    tracker: str = setting("", "sam2, or the folder of its weights; empty: the tracker that comes with vidinpaint.")
    device: str = setting("auto", "Device of sam2: auto, cpu, cuda, cuda:1 ...")

    known_weights: ClassVar[tuple[Weights, ...]] = (PICTURE_FEATURES, TRACKING, U2NETP, *SAM2_WEIGHTS)

    def __post_init__(self) -> None:
        super().__post_init__()
        if not self.keys.strip():
            raise MaskError("a box or a mask of what is to be tracked", "none", REMEDY)

    def detect(self, footage: Footage) -> list[Detection]:
        """See `DetectingSource`. Raises MaskError for keys that do not fit the clip, and WeightsError."""
        masks: dict[int, np.ndarray] = {}
        tracker = tracker_named(self.tracker, self.device)
        keys = read_keys(self.keys, footage, tracker)
        for key in keys:
            masks[key.frame] = masks[key.frame] | key.mask if key.frame in masks else key.mask
        found = tracker.track(footage, [KeyMask(frame, mask) for frame, mask in masks.items()])
        return visible_spans(found, confidence=min(key.filled for key in keys))

    def open(self, clip: TargetClip) -> ReadMasks:
        """See `MaskSource`."""
        read = super().open(clip)
        if any(one.confidence < PART_OF_BOX for one in clip.detections or ()):
            clip.note(f"{clip.name} may have found only a part of the object: `vidinpaint track` shows its masks")
        for start, stop in _lost(clip):
            clip.note(f"{clip.name} has lost the object from {clip.seconds(start):.2f} to {clip.seconds(stop):.2f} s")
        return read if self.tight else lambda start, stop: grown(read(start, stop), AUTO)


def _lost(clip: TargetClip) -> list[tuple[int, int]]:
    """The frames, of those that the mask applies to, in which the object is not seen."""
    seen = sorted((one.start, one.stop) for one in clip.detections or ())
    edges = [clip.first, *(edge for span in seen for edge in span), clip.stop]
    return [(start, stop) for start, stop in zip(edges[::2], edges[1::2]) if start < stop]
