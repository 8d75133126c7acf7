"""`GroundChanges`: how points of the ground beside an object change from one frame to the next.

A point changes by the ratio of a shadow's gains at its two places. So no frame has to show the ground without the
shadow, and the ground may be rough, or move by itself.
"""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads

FLOOR = 0.01  # added to all values, so that the noise of the darkest ones has no large logarithm
STEP, MAX_PAIRS = 3, 32  # pixels between the points that are followed, and in how many pairs of frames at most
NOISE, OUTLIER = 0.015, 3.0  # deviation of a logarithm on even ground, and how many of these are a large error
MIN_CHANGE = 0.02  # of a logarithm, from which on a point counts as entering or leaving a shadow
MIN_POINTS = 10  # of such points, in a frame that can tell
MIN_EXPLAINED, MIN_EXPLAINED_IN_FRAME = 0.45, 0.2
"""Share of their change that a shadow explains, in all frames and in three of four. In all frames, it was 0.49 to 0.96
for 35 of 38 such shadows, and at most 0.28 in 20 clips without one."""


class GroundChanges(NamedTuple):
    """N points, each in two frames.

    before, after  float32 (N, 2): their places as (x, y) in pixels
    change         float64 (N, 3): of the logarithms of their colours
    variance       float64 (N,): of that change, where no shadow causes it
    frame          int (N,): the number of the first of the two frames, in ascending order
    """

    before: np.ndarray
    after: np.ndarray
    change: np.ndarray
    variance: np.ndarray
    frame: np.ndarray

    def weights(self, expected: np.ndarray | float, leniency: float = 1.0) -> np.ndarray:
        """float64 (N,) for least squares that resist outliers, given the changes of brightness expected so far."""
        return np.asarray(
            1 / (self.variance + np.square((channel_mean(self.change) - expected) / (leniency * OUTLIER)))
        )

    def cost(self, expected: np.ndarray | float) -> np.ndarray:
        """float64 (N,): what `weights` minimise (Cauchy's loss)."""
        return np.asarray(np.log1p(np.square(channel_mean(self.change) - expected) / (OUTLIER**2 * self.variance)))

    def follow(self, expected: np.ndarray) -> bool:
        """Whether the points that should enter or leave a shadow, by `expected` float64 (N,), do so."""
        crossing = np.abs(expected) > MIN_CHANGE
        frame = self.frame[crossing]
        telling = np.bincount(frame) >= MIN_POINTS
        if not telling.any():
            return False
        without, left = (np.bincount(frame, self.cost(each)[crossing])[telling] for each in (0.0, expected))
        in_most = np.quantile(1 - left / np.maximum(without, 1e-9), 0.25)
        return bool(left.sum() < (1 - MIN_EXPLAINED) * without.sum() and in_most > MIN_EXPLAINED_IN_FRAME)


def ground_changes(
    frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, reach: int, covered: np.ndarray | bool = False
) -> GroundChanges | None:
    """Up to `reach` pixels from the masks; None where no two frames in a row show ground beside one.

    frames   float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks    bool (T, H, W), True = the object
    forward  float32 (T - 1, H, W, 2): the flow of the ground, in pixels
    covered  bool (T, H, W): where the frames were made up. Default: nowhere
    """
    marked, hidden = np.asarray(masks.any((1, 2))), masks | covered
    pairs = np.flatnonzero(marked[:-1] & marked[1:])
    chosen = pairs[np.linspace(0, len(pairs) - 1, min(MAX_PAIRS, len(pairs))).astype(int)]
    of_pairs = in_threads(
        lambda t: _of_pair(frames[t : t + 2], hidden[t : t + 2], forward[t], dilate(masks[t], reach), t), chosen
    )
    return GroundChanges(*map(np.concatenate, zip(*of_pairs))) if any(len(one.frame) for one in of_pairs) else None


def _of_pair(frames: np.ndarray, hidden: np.ndarray, flow: np.ndarray, near: np.ndarray, number: int) -> GroundChanges:
    first, second = (np.log(cv2.blur(np.maximum(frame, 0), (3, 3)) + np.float32(FLOOR)) for frame in frames)
    change, clear = warped(second, flow) - first, ~dilate(hidden, 2)
    grey = channel_mean(change)
    roughness = cv2.blur(np.square(grey - cv2.blur(grey, (3, 3))), (5, 5))
    stays_clear = warped(clear[1].astype(np.float32), flow, cv2.BORDER_CONSTANT) > 0.99
    y, x = (STEP * each for each in np.nonzero((near & clear[0] & stays_clear)[::STEP, ::STEP]))
    points, exposure = np.stack([x, y], 1).astype(np.float32), median(change[y, x]) if len(x) else 0
    variance = NOISE**2 + 4 * roughness[y, x].astype(np.float64)
    own = (change[y, x] - exposure).astype(np.float64)
    return GroundChanges(points, points + flow[y, x], own, variance, np.full(len(x), number))
