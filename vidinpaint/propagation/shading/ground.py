"""`Ground`: the typical picture of a camera that rests or is held by hand, in logarithms of the colours.

Frames are aligned with it by their fine detail alone, since dense flow would follow a shadow over plain ground.
Sources: Weiss 2001, Deriving Intrinsic Images from Image Sequences, for the median over time; Shi and Tomasi 1994,
Good Features to Track.
"""

from collections.abc import Sequence
from functools import cached_property

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.median import median_of_known
from vidinpaint.numerics.morphology import erode

FINE, COARSE = 0.8, 2.5  # pixels: sigma of the blur that removes fine detail, and all detail
WIDE = 6.0  # the same for the light of a sample
CONTRAST, FAINT = 40, 0.005  # where corners are followed: grey levels of the usual detail; detail that counts half
CORNERS, FEWEST, PATCH = 60, 8, 15  # at most and at least; pixels along the side of each
AT_REST, MAX_ERROR = 0.1, 0.3  # pixels by which a corner moves, and by which it misses the motion of the camera
MIN_SEEN = 3  # samples that must show a place
STILL = np.eye(2, 3)


class Logs:
    """A small picture: values float32 (h, w, 3); known bool (h, w). Unknown values count as 0."""

    def __init__(self, values: np.ndarray, known: np.ndarray) -> None:
        self.values, self.known = values * per_channel(known), known

    @cached_property
    def detail(self) -> np.ndarray:
        """float32 (h, w): the fine detail, which is the same in any light; 0 where unknown."""
        grey = channel_mean(self.values)
        return np.asarray(self.known * (grey - local_mean(grey, self.known, FINE)))

    def moved(self, motion: np.ndarray) -> "Logs":
        """After an affine motion, float64 (2, 3); cubic, or the lost detail would count as a change."""
        if np.array_equal(motion, STILL):
            return self
        size, whole = self.known.shape[::-1], push_pull(self.values, self.known)
        values = cv2.warpAffine(whole, motion, size, flags=cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE)
        return Logs(values, cv2.warpAffine(self.known * np.uint8(255), motion, size) == 255)


class Ground:
    """The median of some frames, as the one in their middle would show it."""

    def __init__(self, samples: Sequence[Logs]) -> None:
        middle = samples[len(samples) // 2]
        self._middle, self._corners = _codes(middle), _corners(middle)
        moved = [sample.moved(cv2.invertAffineTransform(self._place(sample))) for sample in samples]
        patchy = _median(moved)  # where some samples are unknown, it has the light of the others
        self._typical = _median([_in_light_of(patchy, sample) for sample in moved])

    def under(self, frame: Logs) -> Logs:
        """What the frame would show in the usual light, and without what passes by."""
        return self._typical.moved(self._place(frame))

    def _place(self, frame: Logs) -> np.ndarray:
        """float64 (2, 3): the motion from the middle frame to this one; `STILL` unless it is clearly another."""
        corners = self._corners
        if len(corners) < FEWEST:
            return STILL
        found, _, _ = cv2.calcOpticalFlowPyrLK(
            self._middle, _codes(frame), corners, corners.copy(), winSize=(PATCH, PATCH), maxLevel=2
        )
        resting = np.count_nonzero(np.abs(found - corners).max(2) < AT_REST)
        motion, fitting = cv2.estimateAffine2D(corners, found, ransacReprojThreshold=MAX_ERROR, maxIters=100)
        return STILL if motion is None or fitting.sum() < max(FEWEST, 2 * resting) else motion


def _median(samples: Sequence[Logs]) -> Logs:
    unknown, values = np.stack([~one.known for one in samples]), np.stack([one.values for one in samples])
    typical = median_of_known(np.maximum(values, 0).reshape(*unknown.shape[:2], -1), unknown.repeat(3, 2))
    return Logs(typical.reshape(values.shape[1:]), (~unknown).sum(0) >= MIN_SEEN)


def _in_light_of(model: Logs, frame: Logs) -> Logs:
    return Logs(frame.values + local_mean(model.values - frame.values, model.known & frame.known, WIDE), frame.known)


def _codes(frame: Logs) -> np.ndarray:
    """uint8 (h, w): the picture without its finest detail, which a shift changes, and without its light."""
    fine, coarse = (local_mean(channel_mean(frame.values), frame.known, sigma) for sigma in (FINE, COARSE))
    band = frame.known * (fine - coarse)
    even = band / (cv2.GaussianBlur(np.abs(band), (0, 0), COARSE) + FAINT)  # or the edge of a shadow would count most
    return np.asarray(np.clip(128 + CONTRAST * even, 0, 255), np.uint8)


def _corners(frame: Logs) -> np.ndarray:
    """float32 (N, 1, 2) as (x, y), spread over the picture."""
    clear, apart = erode(frame.known, PATCH // 2, "square"), np.sqrt(frame.known.size / CORNERS / 2)
    found = cv2.goodFeaturesToTrack(_codes(frame), CORNERS, 0.001, apart, mask=clear.view(np.uint8))
    return np.zeros((0, 1, 2), np.float32) if found is None else found
