"""`Tracker`: the interface of what finds and follows objects; `tracker_named` chooses one."""

from collections.abc import Iterator, Sequence
from typing import Protocol

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.tracking.object_in_box import ObjectInBox
from vidinpaint.tracking.sam2 import Sam2
from vidinpaint.tracking.track import KeyMask, track


class Tracker(Protocol):
    """Finds the object that a box was drawn around, and follows it from there."""

    takes_ground: bool
    """Whether the object in a box often comes with some of the ground."""

    def object_in_box(self, picture: np.ndarray, box: Box) -> np.ndarray:
        """bool (H, W), True = object, not empty; of a picture uint8 (H, W, 3) RGB that holds the box."""
        ...

    def track(self, footage: Footage, keys: Sequence[KeyMask]) -> Iterator[tuple[int, np.ndarray]]:
        """See `vidinpaint.tracking.track.track`."""
        ...


class BundledTracker:
    """The tracker that comes with vidinpaint."""

    takes_ground = True

    def object_in_box(self, picture: np.ndarray, box: Box) -> np.ndarray:
        """See `Tracker`."""
        return ObjectInBox()(picture, box)

    def track(self, footage: Footage, keys: Sequence[KeyMask]) -> Iterator[tuple[int, np.ndarray]]:
        """See `Tracker`."""
        return track(footage, keys)


def tracker_named(name: str, device: str) -> Tracker:
    """The tracker with this name: "" for the bundled one, "sam2", or the name or folder of weights of SAM 2.

    device   of a network that runs in PyTorch: auto, cpu, cuda ...

    Raises WeightsError if its package or its weights are missing.
    """
    return Sam2(name, device) if name else BundledTracker()
