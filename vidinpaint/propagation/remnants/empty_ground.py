"""`EmptyGround`: what a place shows while the object is elsewhere, as the median of its best views in other frames.

A pixel is one 32-bit number, so that views are ranked by comparing them. From the top: four bits of its clearance,
four that rank equally clear views by time, and its colour. Far from the masks the nearest frames are preferred, since
they are aligned best; close to them the most distant ones, since a remnant has moved on by then.
"""

from collections.abc import Iterable
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.affine import translation

LAGS = 3, 6, 10, 15, 22, 32  # frames before and after; at most eight
VIEWS = 5  # of a place
MIN_FRAMES = LAGS[2] + 1
ABSENT, INPAINTED, TOUCHING, APART = 0, 1, 2, 6
STEP = 4  # pixels from the masks by which each clearance after `INPAINTED` reaches farther
CLEARANCE, TIME = 28, 24  # their lowest bits


def packed_frame(picture: np.ndarray, mask: np.ndarray, is_inpainted: bool) -> np.ndarray:
    """uint32 (H, W), of a picture float32 (H, W, 3) RGB in [0, 1] and its mask bool (H, W), True = inpaint."""
    clearances = np.minimum(INPAINTED + np.ceil(np.arange(256) / STEP), APART)
    clearances[0] = INPAINTED if is_inpainted else ABSENT
    top_bytes = (16 * clearances + 15 * (clearances == APART)).astype(np.uint8)
    distance = cv2.distanceTransform((~mask).view(np.uint8), cv2.DIST_L1, 3, dstType=cv2.CV_8U)
    pixels = cv2.cvtColor(cv2.convertScaleAbs(picture, alpha=255), cv2.COLOR_RGB2RGBA)
    pixels[..., 3] = cv2.LUT(distance, top_bytes)
    return pixels.view("<u4")[..., 0]


def colours_of(packed: np.ndarray) -> np.ndarray:
    """uint8 (H, W, 3) RGB."""
    return cv2.cvtColor(packed[..., None].view(np.uint8), cv2.COLOR_RGBA2RGB)


class EmptyGround(NamedTuple):
    """frames: uint32 (T, H, W), see `packed_frame`, at least `MIN_FRAMES`; places: see `ground_places`."""

    frames: np.ndarray
    places: np.ndarray

    def plate(self, t: int, box: Box) -> np.ndarray:
        """uint8 (h, w, 3): the ground in a box of a frame; the frame itself where most of the views are absent."""
        own, best = self.frames[t, *box.slices], _largest(self.views(t, box).values(), VIEWS)
        colours = (colours_of(np.where(view >> CLEARANCE == ABSENT, own, view)) for view in best)
        return _largest(colours, len(best) // 2 + 1)[-1]

    def sources(self, t: int, box: Box) -> dict[int, np.ndarray]:
        """By other frames, bool (h, w): where they are among the views of that plate."""
        views = self.views(t, box)
        least = np.maximum(_largest(views.values(), VIEWS)[-1], INPAINTED << CLEARANCE)
        return {other: chosen for other, view in views.items() if (chosen := view >= least).any()}

    def way(self, t: int, box: Box, other: int) -> np.ndarray:
        """The homography float64 (3, 3) from a box of a frame to another frame."""
        return np.asarray(self.places[other] @ cv2.invert(self.places[t])[1] @ translation(box.x, box.y))

    def views(self, t: int, box: Box) -> dict[int, np.ndarray]:
        """By other frames, uint32 (h, w): what they show of the ground in a box of this one."""
        others = [other for lag in LAGS for other in (t - lag, t + lag) if 0 <= other < len(self.frames)]
        options = (box.width, box.height), None, cv2.INTER_NEAREST | cv2.WARP_INVERSE_MAP
        pictures = self.frames[..., None].view(np.uint8)
        views = (cv2.warpPerspective(pictures[other], self.way(t, box, other), *options) for other in others)
        return {others[rank]: view.view("<u4")[..., 0] ^ (rank << TIME) for rank, view in enumerate(views)}


def _largest(arrays: Iterable[np.ndarray], count: int) -> list[np.ndarray]:
    """The largest value of each element, the second largest, and so on; faster than `np.sort`."""
    largest: list[np.ndarray] = []
    for new in arrays:
        for place, old in enumerate(largest):
            largest[place], new = np.maximum(old, new), np.minimum(old, new)
        largest = [*largest, new][:count]
    return largest
