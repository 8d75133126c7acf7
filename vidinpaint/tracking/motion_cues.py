"""What motion tells of where an object is: its last mask along the flow, and what has changed on the ground."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.channels import channel_max, lengths
from vidinpaint.numerics.resampling import as_square, shifted, warped
from vidinpaint.numerics.threads import in_threads, one_opencv_thread
from vidinpaint.tracking.picture_features import GRID

SIDE = 2 * GRID  # pixels of a region in which flow is estimated
LEAST_REACH = 0.06  # of the picture's longer side: how far around its region even a small object is looked for
CONTRAST = 20.0  # grey levels: the unit of differences


class Sighting(NamedTuple):
    """The object in one frame.

    picture  uint8 (H, W, 3) RGB
    mask     float32 (H, W), 0 to 1
    ground   (dx, dy): pixels by which its surroundings have moved since the key frame
    """

    picture: np.ndarray
    mask: np.ndarray
    ground: np.ndarray

    def moved(self, shift: np.ndarray, region: Box) -> tuple[np.ndarray, np.ndarray]:
        """Picture and mask in a region, SIDE x SIDE pixels, after a shift by (dx, dy)."""
        corner, size = np.array([region.x, region.y]) - shift, (region.width, region.height)
        picture, mask = (shifted(one, corner, size, cv2.BORDER_REPLICATE) for one in (self.picture, self.mask))
        return as_square(picture, SIDE), as_square(mask, SIDE)


def object_motion(last: Sighting, region: Box, picture: np.ndarray) -> np.ndarray:
    """(dx, dy): pixels by which the object, which lay in the region, has moved to another picture."""
    reach = round(max(region.width / 4, region.height / 4, LEAST_REACH * max(picture.shape)))
    wide = region.expanded(reach, reach, *picture.shape[1::-1])
    before, now, mask = (as_square(one[wide.slices], SIDE) for one in (last.picture, picture, last.mask))
    return np.asarray(_typical(_flow(before, now), mask) * (wide.width, wide.height) / SIDE)


def motion_cues(
    picture: np.ndarray, region: Box, shift: np.ndarray, last: Sighting, earlier: Sighting
) -> tuple[np.ndarray, np.ndarray]:
    """float32 (GRID, GRID, 12) of a region, about -2 to 2; and `Sighting.ground`. shift: see `object_motion`."""
    now, (before, mask) = as_square(picture[region.slices], SIDE), last.moved(shift, region)
    back, forth = in_threads(lambda two: _flow(*two), [(now, before), (before, now)])
    carried, of_ground = warped(mask, back), _typical(back, 1 - mask)
    ground = last.ground + shift - of_ground * (region.width, region.height) / SIDE
    own = back - _typical(back, carried)
    planes = [4 * carried - 2, 4 * mask - 2, *cv2.split(own / 2), lengths(own) / 2, lengths(back - of_ground) / 2]
    planes += [lengths(back + warped(forth, back)), _difference(now, warped(before, back))]
    for other in last, earlier:
        before, mask = other.moved(ground - other.ground, region)
        planes += [_difference(now, before), 4 * mask - 2]
    return cv2.merge([as_square(plane, GRID) for plane in planes]), ground


def _flow(first: np.ndarray, second: np.ndarray) -> np.ndarray:
    with one_opencv_thread():
        return Dis().between(cv2.cvtColor(first, cv2.COLOR_RGB2GRAY), cv2.cvtColor(second, cv2.COLOR_RGB2GRAY))


def _typical(flow: np.ndarray, weight: np.ndarray) -> np.ndarray:
    """(dx, dy): the median where the weight is high."""
    return np.asarray(np.median(flow[weight >= (weight.min() + weight.max()) / 2], axis=0))


def _difference(first: np.ndarray, second: np.ndarray) -> np.ndarray:
    return np.asarray(channel_max(cv2.absdiff(first, second)) / np.float32(CONTRAST))
