"""`predict_along_motion`: what earlier frames show of the same point of the scene.

Un-blending magnifies noise, which averages out along the motion. Unlike under an opaque mask, that motion can be
measured, also of people, water and leaves.

This is a Kalman filter; one runs forward in time and one backward (Fraser and Potter, "The Optimum Linear Smoother as a
Combination of Two Optimum Linear Filters", 1969). Where a prediction differs from its frame by more than their
variances explain, the motion was wrong, and it counts less.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel

BEST, UNKNOWN = np.float32(1e-5), np.float32(1)  # variances of pixels beside the mark, and of those that say nothing
STEP = np.float32(2e-5)  # variance that resampling adds from one frame to the next
EXPLAINED = np.float32(0.5)  # part of two variances by which their values differ: errors of neighbours are alike
SIDE = 9  # pixels per side of the neighbourhood in which a prediction is tested
_ALIKE = np.float32(1e-4)  # variance below which pixels count the same in that test


def predict_along_motion(
    frames: np.ndarray, variance: np.ndarray, flow: np.ndarray | None
) -> tuple[np.ndarray, np.ndarray]:
    """By how much the prediction from all earlier frames differs from each, and its weight, 1 / variance.

    frames    float32 (T, h, w, 3), RGB in [0, 1]; the differences have this shape
    variance  float32 (T, h, w), `BEST` to `UNKNOWN`; the weights have this shape, and are 0 in the first frame
    flow      float32 (T - 1, h, w, 2): from each frame but the first to the one before; None: the picture rests
    """
    differences, weights = np.zeros(frames.shape, np.float32), np.zeros(variance.shape, np.float32)
    rows, columns = np.indices(variance.shape[1:], np.float32)
    picture, doubt = frames[0], variance[0]
    for t in range(1, len(frames)):
        if flow is not None:
            x, y = columns + flow[t - 1, ..., 0], rows + flow[t - 1, ..., 1]
            picture = cv2.remap(picture, x, y, cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE)
            doubt = cv2.remap(doubt, x, y, cv2.INTER_LINEAR, borderValue=float(UNKNOWN))
        differences[t] = picture - frames[t]
        weights[t] = 1 / (doubt + STEP + _unexplained(differences[t], doubt + variance[t]))
        doubt = 1 / (weights[t] + 1 / variance[t])
        picture = frames[t] + differences[t] * per_channel(weights[t] * doubt)
    return differences, weights


def _unexplained(difference: np.ndarray, variance: np.ndarray) -> np.ndarray:
    """float32 (h, w): by how much the mean square of a difference around each pixel exceeds its variance."""
    weight = 1 / (variance + _ALIKE)
    excess = weight * (channel_mean(difference**2) - EXPLAINED * variance)
    return np.asarray(np.maximum(cv2.blur(excess, (SIDE, SIDE)) / cv2.blur(weight, (SIDE, SIDE)), 0))
