"""`average_along_motion`: un-blended pixels, averaged with what other frames show of the same point of the scene.

Un-blending magnifies noise, and the errors of a template stay at their place while the picture moves on. Both average
out along the motion. Unlike under an opaque mask, that motion can be measured, also of people, water and leaves.

One Kalman filter runs forward in time and one backward (Fraser and Potter, "The Optimum Linear Smoother as a
Combination of Two Optimum Linear Filters", 1969). Where a prediction differs from its frame by more than their
variances explain, the motion was wrong, and it counts less.
"""

from collections.abc import Callable

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel, pixels_where
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads

FindFlow = Callable[[np.ndarray, np.ndarray], tuple[np.ndarray, np.ndarray]]
"""As `vidinpaint.flow.interface.FlowMethod.estimate`: forward and backward flow of frames, in the wanted pairs."""

MARGIN = 24  # pixels around the mark that are followed into it
BEST, UNKNOWN = np.float32(1e-5), np.float32(1)  # variances of pixels beside the mark, and of those that say nothing
STEP = np.float32(2e-5)  # variance that resampling adds from one frame to the next
EXPLAINED = np.float32(0.5)  # part of two variances by which their values differ: errors of neighbours are alike
SIDE = 9  # pixels per side of the neighbourhood in which a prediction is tested
_ALIKE = np.float32(1e-4)  # variance below which pixels count the same in that test


def average_along_motion(pixels: np.ndarray, deviation: np.ndarray, find_flow: FindFlow) -> None:
    """Improve the un-blended pixels of consecutive frames and lower their deviation, in place.

    pixels     float32 (T, H, W, 3) RGB in [0, 1]
    deviation  float32 (T, H, W): standard deviation; pixels with 0 (no mark) or infinity (opaque) stay as they are
    """
    unblended = (deviation > 0) & np.isfinite(deviation)
    box = bounding_box(np.asarray(unblended.any(0)))
    if box is None or len(pixels) < 2:
        return
    region = (slice(None), *box.expanded(MARGIN, MARGIN, *deviation.shape[:0:-1]).slices)
    frames, where, variance = pixels[region], unblended[region], np.clip(deviation[region] ** 2, BEST, UNKNOWN)
    flow = find_flow(frames, np.ones(len(frames) - 1, bool))
    lasting = _changes(frames, variance, *flow)[0].mean(0)  # the error of the template
    corrected = pixels_where(where, frames + lasting, frames)
    change, left = _changes(corrected, variance, *flow)
    frames[:] = pixels_where(where, np.clip(corrected + change, 0, 1), frames)
    np.copyto(deviation[region], (left * variance) ** 0.25, where=where)  # in between: errors are not independent


def _changes(
    frames: np.ndarray, variance: np.ndarray, forward: np.ndarray, backward: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """What averaging with predictions from earlier and later frames adds to each, and the variance that is left."""
    ways = (frames, variance, backward), (frames[::-1], variance[::-1], forward[::-1])
    (earlier, of_earlier), (later, of_later) = in_threads(lambda way: _predicted(*way), ways)
    left = 1 / (of_earlier + of_later[::-1] + 1 / variance)
    earlier += later[::-1]
    earlier *= per_channel(left)
    return earlier, left


def _predicted(frames: np.ndarray, variance: np.ndarray, flow: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """By how much the prediction from all earlier frames differs from each, times its weight; and that, 1 / variance.

    flow  float32 (T - 1, h, w, 2): from each frame but the first to the one before
    """
    differences, weights = np.zeros_like(frames), np.zeros_like(variance)
    rows, columns = np.indices(variance.shape[1:], np.float32)
    picture, doubt = frames[0], variance[0]
    for t, motion in enumerate(flow, 1):
        x, y = columns + motion[..., 0], rows + motion[..., 1]
        difference = cv2.remap(picture, x, y, cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE) - frames[t]
        doubt = cv2.remap(doubt, x, y, cv2.INTER_LINEAR, borderValue=float(UNKNOWN))
        weights[t] = 1 / (doubt + STEP + _unexplained(difference, doubt + variance[t]))
        differences[t] = difference * per_channel(weights[t])
        doubt = 1 / (weights[t] + 1 / variance[t])
        picture = frames[t] + differences[t] * per_channel(doubt)
    return differences, weights


def _unexplained(difference: np.ndarray, variance: np.ndarray) -> np.ndarray:
    """float32 (h, w): by how much the mean square of a difference around each pixel exceeds its variance."""
    weight = 1 / (variance + _ALIKE)
    excess = weight * (channel_mean(difference**2) - EXPLAINED * variance)
    return np.asarray(np.maximum(cv2.blur(excess, (SIDE, SIDE)) / cv2.blur(weight, (SIDE, SIDE)), 0))
