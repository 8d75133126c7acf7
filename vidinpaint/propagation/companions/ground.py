"""`GroundViews`: what other frames show at the same place on the ground, whatever moves there now."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.flow.ground_plane import GroundPlane
from vidinpaint.flow.own_motion import own_speed
from vidinpaint.numerics.affine import translation
from vidinpaint.numerics.median import median_of_views
from vidinpaint.numerics.resampling import repeated

MIN_MOTION, MIN_SHARE = 0.3, 0.15  # samples per frame, and of the plane's motion, by which something moves by itself
LAGS = 1, 2, 4, 7, 10, 14, 19, 26  # frames before and after
NEAREST = 3  # views
INSIDE, SEEN, RESTING = np.uint8(1), np.uint8(2), np.uint8(4)  # bits: what is true of a pixel in a view


class Plate(NamedTuple):
    """pixels float32 (h, w, 3): the median of some views, or the frame's own; views uint8 (h, w): their number."""

    pixels: np.ndarray
    views: np.ndarray


class GroundViews:
    """Of two or more frames float32 (T, H, W, 3) of one exposure, their inpainted pixels bool (T, H, W), and flow.

    places  see `ground_places`
    speed   float32 (T, h, w): of what moves by itself, in samples per frame; step: pixels from one sample to the next
    """

    def __init__(self, frames: np.ndarray, inpainted: np.ndarray, flow: FlowPair) -> None:
        ground = GroundPlane.of(flow, inpainted)
        self._frames, self.step, self.places = frames, ground.step, ground.places
        speed = own_speed(ground.forward, ground.plane, MIN_MOTION, MIN_SHARE)
        self.speed = np.concatenate([speed, speed[-1:]])
        self._facts = INSIDE | SEEN * ~inpainted | repeated(RESTING * (self.speed == 0), self.step, *frames.shape[1:3])

    def plates(self, t: int, box: Box) -> list[Plate]:
        """Of a box in a frame: from the nearest views in which nothing moves, from all that were seen, and from all."""
        others = [other for lag in LAGS for other in (t - lag, t + lag) if 0 <= other < len(self._frames)]
        ways = self.places[others] @ np.linalg.pinv(self.places[t]) @ translation(box.x, box.y)

        def views(pictures: np.ndarray, interpolation: int, border: int) -> np.ndarray:
            options = (box.width, box.height), None, interpolation | cv2.WARP_INVERSE_MAP, border
            return np.stack([cv2.warpPerspective(pictures[other], way, *options) for other, way in zip(others, ways)])

        pixels = views(self._frames, cv2.INTER_LINEAR, cv2.BORDER_REPLICATE)
        facts = views(self._facts, cv2.INTER_NEAREST, cv2.BORDER_CONSTANT)
        calm, own = facts == INSIDE | SEEN | RESTING, self._frames[t, *box.slices]
        choices = calm & (calm.cumsum(0, np.uint8) <= NEAREST), facts & SEEN > 0, facts > 0
        return [Plate(median_of_views(pixels, chosen, own), chosen.sum(0, np.uint8)) for chosen in choices]
