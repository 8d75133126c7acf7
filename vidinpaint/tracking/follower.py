"""`Follower`: carries the mask of an object from frame to frame, in one direction, and finds it when it was lost."""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.channels import channel_max, lengths
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.tracking.recogniser import Recogniser
from vidinpaint.tracking.view import View, area, regions, surroundings

LEAST_AREA = 12  # pixels of an object that is still followed
UNLIKE, PATIENCE = 0.25, 3  # similarity of what is no longer the object, and in how many frames until it is lost
FOUND_AREA = 0.2  # of what may be the lost object, relative to that of the last one
GROWING, SUDDEN = 0.04, 0.1
"""Growth of the area from one frame to the next, beyond that of the frames before: from the first on, something else
may have been added, from the second on it surely was. Logarithms."""
STEADY = 0.3  # how much a new frame counts in the growth of those before
NEAR = 2  # pixels by which an object may grow while something else is added
OTHER_MOTION, SPREAD = 1.5, 3.0
"""Pixels, and median deviations of the object's motion, beyond which something else moves."""
SAME_COLOUR = 10  # of 255: difference of a pixel from where the flow says that it was
EVERYWHERE = 4  # frames after which a lost object is looked for in the whole picture, not only where it was last


class Follower:
    """Starts from a frame in which the object is known, and takes the frames after or before it one by one."""

    def __init__(self, recogniser: Recogniser, view: View, mask: np.ndarray) -> None:
        """mask: float32 (h, w), 0 to 1, of the small picture of `view`, in which the object can be seen."""
        self._recogniser = recogniser.copy()
        region = surroundings(mask > 0.5)
        assert region is not None
        self._view, self._mask = view, mask
        self._region, self._area = region, area(mask)
        self._unlike = self._lost = 0  # frames in a row
        self._beside = self._others = np.zeros(mask.shape, bool)
        self._growth = 0.0  # of the area, lately

    def step(self, view: View) -> np.ndarray:
        """float32 (h, w), 0 to 1: the object in the next frame; zero while it is lost."""
        carried = self._carried(view)
        self._mask = self._follow(view, carried) if area(carried) >= LEAST_AREA else self._search(view)
        self._view = view
        region = surroundings(self._mask > 0.5)
        if region is not None and area(self._mask) >= LEAST_AREA:  # where to look for it next, and how large it was
            self._region, self._area = region, area(self._mask)
        return self._mask

    def _carried(self, view: View) -> np.ndarray:
        """The mask of the frame before, moved along the optical flow."""
        if not self._mask.any():
            return self._mask
        flow = Dis().between(view.grey, self._view.grey)
        carried = warped(self._mask, flow, cv2.BORDER_CONSTANT)
        if area(carried) >= LEAST_AREA:
            self._note_others(view, flow, carried > 0.5)
        return carried

    def _note_others(self, view: View, flow: np.ndarray, carried: np.ndarray) -> None:
        """What was seen beside the object in the frame before, and what of it does not move with the object."""
        before = warped(self._view.small, flow, cv2.BORDER_REPLICATE)
        self._beside = (cv2.blur(channel_max(cv2.absdiff(before, view.small)), (3, 3)) < SAME_COLOUR) & ~carried
        motion = lengths(flow - np.median(flow[carried], axis=0))
        self._others = self._beside & (motion > OTHER_MOTION + SPREAD * np.median(motion[carried]))

    def _follow(self, view: View, carried: np.ndarray) -> np.ndarray:
        region, mask = surroundings(carried > 0.5), np.zeros_like(carried)
        assert region is not None
        features, found = self._recogniser.look(view, region, carried)
        found = self._recogniser.own_parts(features, found)
        found = self._without_others(found, carried, region)
        self._unlike = self._unlike + 1 if self._recogniser.similarity(features, found) < UNLIKE else 0
        if self._unlike < PATIENCE:
            mask[region.slices] = found
            self._recogniser.learn(features, found)
        return mask

    def _without_others(self, found: np.ndarray, carried: np.ndarray, region: Box) -> np.ndarray:
        """What was found, without something that looks like it and came near: it makes the area grow at once.

        So do parts of the object that something had hidden, but these were not seen beside it before.
        """
        growth = float(np.log(max(1, area(found)) / area(carried)))
        if growth > self._growth + GROWING:
            found = np.where(self._others[region.slices], np.float32(0), found)
        if growth > self._growth + SUDDEN:
            far = self._beside & ~dilate(carried > 0.5, NEAR)
            found = np.where(far[region.slices], np.float32(0), found)
        self._growth += STEADY * (min(growth, self._growth + SUDDEN) - self._growth)
        return found

    def _search(self, view: View) -> np.ndarray:
        """Look for the lost object where it was last, and from time to time everywhere."""
        self._lost += 1
        places: list[Box] = regions(view, self._region) if self._lost % EVERYWHERE == 0 else [self._region]
        _, mask = self._recogniser.search(view, places, max(LEAST_AREA, FOUND_AREA * self._area))
        if mask.any():
            self._unlike = self._lost = 0
        return mask
