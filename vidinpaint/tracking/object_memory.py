"""`ObjectMemory`: what has been seen of an object; it gives the cues from which `MaskNetwork` draws the next mask."""

from collections import deque
from typing import NamedTuple

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import as_square
from vidinpaint.tracking.appearance_cues import AppearanceCues, Described
from vidinpaint.tracking.motion_cues import Sighting, motion_cues, object_motion
from vidinpaint.tracking.picture_features import FEATURES, GRID, PictureFeatures, in_blocks

CUES, BLOCK = 33, 4
CHANNELS = CUES + FEATURES // BLOCK**2
"""After the cues come the features themselves, in blocks of BLOCK x BLOCK places, spread over these (pixel shuffle)."""
CARRIED, SCORE = 0, 12  # two of the cues: the last mask along the flow, and the score of the `TargetModel`
FEATURE_SIZE = 8.0  # about their deviation
MARGIN, LEAST_MARGIN = 0.14, 6  # around the object: relative to the sum of its side and its longer side, and pixels
SHRINKING = 0.95  # of the region from one frame to the next, at most: what is partly hidden will be as large again
EARLIER = 6  # frames back to the one that tells what the ground is like


class Look(NamedTuple):
    """At the region of a picture in which the object is expected; cues float32 (GRID, GRID, CHANNELS), -1 to 1."""

    picture: np.ndarray
    region: Box
    described: Described
    ground: np.ndarray
    cues: np.ndarray

    def on_grid(self, mask: np.ndarray) -> np.ndarray:
        """float32 (GRID, GRID): the region of a mask (H, W)."""
        return as_square(mask[self.region.slices].astype(np.float32), GRID)


class ObjectMemory:
    """Begins with a key frame. Pictures are uint8 (H, W, 3) RGB; masks float32 (H, W), 0 to 1, somewhere over 0.5."""

    def __init__(self, network: PictureFeatures, picture: np.ndarray, mask: np.ndarray) -> None:
        self._appearance = AppearanceCues(network, *self._begin(picture, mask))

    @property
    def lately(self) -> np.ndarray:
        """bool (H, W): the largest of the last masks; just before an object is lost, little of it shows."""
        return max((one.mask > 0.5 for one in self._sightings), key=np.count_nonzero)

    def jump_to(self, picture: np.ndarray, mask: np.ndarray) -> None:
        """Go on from a frame in which the object was found again."""
        region, on_grid = self._begin(picture, mask)
        self._appearance.learn(self._appearance.describe(region), on_grid)

    def look(self, picture: np.ndarray) -> Look:
        """At the next frame."""
        shift = object_motion(self._sightings[-1], self._region(), picture)
        region = self._region(shift)
        motion, ground = motion_cues(picture, region, shift, self._sightings[-1], self._sightings[0])
        described = self._appearance.describe(picture[region.slices])
        cues = np.dstack([motion, self._appearance(described), _spread(described.features) / FEATURE_SIZE])
        return Look(picture, region, described, ground, cues / (1 + np.abs(cues)))

    def learn(self, look: Look, mask: np.ndarray) -> None:
        """Take over where the object is in that frame."""
        self._sightings.append(Sighting(look.picture, mask, look.ground))
        self._appearance.learn(look.described, look.on_grid(mask))
        self._move_to(mask)

    def _begin(self, picture: np.ndarray, mask: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """Returns the region of the picture, and its mask on the grid."""
        self._sightings, self._size = deque([Sighting(picture, mask, np.zeros(2))], EARLIER), np.zeros(2)
        self._move_to(mask)
        region = self._region().slices
        return picture[region], as_square(mask[region], GRID)

    def _move_to(self, mask: np.ndarray) -> None:
        box = bounding_box(mask > 0.5)
        assert box
        sides = np.array([box.width, box.height])
        margins = np.maximum(MARGIN * (sides + sides.max()), LEAST_MARGIN)
        self._centre = np.array([box.x, box.y]) + sides / 2
        self._size = np.maximum(sides + 2 * margins, SHRINKING * self._size)

    def _region(self, shift: np.ndarray | float = 0.0) -> Box:
        """Around the last mask, moved by (dx, dy), as far as it is in the picture."""
        limits = self._sightings[-1].mask.shape[::-1]
        centre = np.clip(self._centre + shift, 0, limits)
        first, last = np.rint([centre - self._size / 2, centre + self._size / 2]).clip(0, limits).astype(int)
        return Box(*first.tolist(), *(last - first).tolist())


def _spread(features: np.ndarray) -> np.ndarray:
    """See `CHANNELS`."""
    blocks = in_blocks(features, BLOCK)[:FEATURES].reshape(-1, BLOCK, BLOCK, GRID // BLOCK, GRID // BLOCK)
    return blocks.transpose(3, 1, 4, 2, 0).reshape(GRID, GRID, -1)
