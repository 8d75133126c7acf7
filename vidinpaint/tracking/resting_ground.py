"""`resting_ground`: what was taken for a part of the object in a box, but stays when the object has moved.

Before a camera that rests, a stool between somebody's arm and body would be followed for ever: it is always there, and
looks as in the key frame.
"""

from collections.abc import Iterator

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.numerics.channels import channel_max, grey_levels
from vidinpaint.numerics.morphology import dilate, erode, parts_at
from vidinpaint.numerics.same_view import View

SECONDS, SAMPLES = 4.0, 9  # before and after the key frame, and the frames of that time that are compared with it
MARGIN = 0.35  # around the box, relative to its sides
EQUAL = 0.5  # share of that margin which is the same if the camera rests
SAME = 10  # codes of the most different colour, in the mean of 3 x 3 pixels
MOVED, MOVED_IN_BAND = 0.6, 0.4  # share of the mask that differs once the object has moved, and of each band of it
BANDS = (0, 1 / 3), (1 / 3, 2 / 3), (2 / 3, 1), (0.9, 1)  # from the top; the feet of somebody who bows are no ground
MOSTLY = 0.6  # share of these frames in which ground is the same
THIN = 0.03  # of the mask's size: what is the same in less than twice that is so by chance


def resting_ground(footage: Footage, frame: int, box: Box, mask: np.ndarray) -> np.ndarray:
    """bool (H, W): that part of a mask bool (H, W) in the box; empty unless the camera rests and the object moves."""
    view = box.expanded(round(MARGIN * box.width), round(MARGIN * box.height), footage.width, footage.height)
    unchanged, ground = list(_unchanged(footage, frame, box, view)), np.zeros_like(mask)
    count, labels = cv2.connectedComponents(mask[view.slices].astype(np.uint8))
    for label in range(1, count):  # each by itself: of a group, one may stand still
        ground[view.slices] |= _ground_in(labels == label, unchanged)
    return ground


def _ground_in(own: np.ndarray, unchanged: list[np.ndarray]) -> np.ndarray:
    """bool (h, w) like both arguments: what of one thing stays when it has moved, from its outline inwards."""
    same = [one for one in unchanged if _has_moved(~one[own])]
    if not same:
        return np.zeros_like(own)
    radius = max(1, round(THIN * np.sqrt(np.count_nonzero(own))))
    stays = dilate(erode(np.mean(same, 0) >= MOSTLY, radius), radius)
    return np.asarray(stays & parts_at(~own, stays) & own)


def _unchanged(footage: Footage, frame: int, box: Box, view: Box) -> Iterator[np.ndarray]:
    """bool (view.height, view.width): what is as in the frame, for others of its shot that have the same view."""
    start, stop = next(shot for shot in footage.shots if shot[0] <= frame < shot[1])
    reach, beside = footage.frames_in(SECONDS), np.ones((view.height, view.width), bool)
    beside[box.within(view).slices] = False
    key = footage.rgb(frame, frame + 1)[0, *view.slices]
    surroundings = View(grey_levels(key / np.float32(255)), beside)
    others = np.linspace(max(start, frame - reach), min(stop - 1, frame + reach), SAMPLES)
    for other in np.unique(others.astype(int)).tolist():
        picture = footage.rgb(other, other + 1)[0, *view.slices]
        if surroundings.compared_with(grey_levels(picture / np.float32(255)), beside)[0] > EQUAL:
            yield cv2.blur(channel_max(cv2.absdiff(key, picture)), (3, 3)) < SAME


def _has_moved(differs: np.ndarray) -> bool:
    """differs: bool (N,) of the pixels of the mask, row by row."""
    bands = (differs[int(top * len(differs)) : int(bottom * len(differs)) + 1] for top, bottom in BANDS)
    return bool(differs.mean() > MOVED and min(band.mean() for band in bands) > MOVED_IN_BAND)
