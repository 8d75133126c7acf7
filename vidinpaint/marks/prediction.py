"""What the background under a mark looks like, how far to trust that, and how many frames differ from each other."""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation
from vidinpaint.numerics.morphology import distance_outside
from vidinpaint.numerics.threads import in_threads

DISTANCES = (1, 2, 4, 8, 16)
"""Pixels from the nearest known one at which the error of a prediction is measured."""
_ENOUGH = 2**19  # pixels of all frames together that the error of a prediction is measured in
_MIN_PAIRS = 30  # pixels that a mean square error is taken over, at least
_UNKNOWN_ERROR = 0.1**2  # where nothing can be measured: the contrast of common footage
_TEXTURE = 4.0  # pixels: sigma of the blur that parts texture from shading


def predict(frames: np.ndarray, unknown: np.ndarray) -> np.ndarray:
    """The frames with their unknown pixels interpolated smoothly: float32 (T, h, w, C), unknown (h, w)."""
    return smooth_interpolation(frames, np.broadcast_to(unknown, frames.shape[:3]), ROUGH)


def prediction_error(frames: np.ndarray, unknown: np.ndarray) -> np.ndarray:
    """float32 (h, w): mean square error of `predict`, from how well known pixels follow from others as far away.

    frames  float32 (T, h, w, 3)
    unknown  bool (h, w)

    At the distance d from the known pixels the error is that of the mean of the two pixels d to the left and right, or
    above and below, over all triples of known pixels.
    """
    count = min(max(_ENOUGH // unknown.size, 2), len(frames))
    some = frames[:: len(frames) // count][:count]
    errors = np.array(in_threads(lambda distance: _interpolation_error(some, ~unknown, distance), DISTANCES))
    error = np.interp(distance_outside(unknown), DISTANCES, np.maximum.accumulate(errors))
    return np.where(unknown, error, 0).astype(np.float32)


def _interpolation_error(frames: np.ndarray, known: np.ndarray, distance: int) -> float:
    errors = []
    for rows, columns in ((distance, 0), (0, distance)):
        height, width = known.shape[0] - 2 * rows, known.shape[1] - 2 * columns
        if height <= 0 or width <= 0:
            continue
        middle = (slice(rows, rows + height), slice(columns, columns + width))
        before, after = (slice(height), slice(width)), (slice(2 * rows, None), slice(2 * columns, None))
        triples = known[middle] & known[before] & known[after]
        if np.count_nonzero(triples) >= _MIN_PAIRS:
            at, left, right = (frames[(slice(None), *part)] for part in (middle, before, after))
            squares = [channel_mean(np.square(at[t] - (left[t] + right[t]) / 2))[triples] for t in range(len(frames))]
            errors.append(float(np.mean(squares)))
    return float(np.mean(errors)) if errors else _UNKNOWN_ERROR


def correlations(frames: np.ndarray, known: np.ndarray, noise: float) -> np.ndarray:
    """float32 (T, T), 0 to 1: how alike the texture of each two frames is, of the luma without its shading.

    frames  float32 (T, h, w, 3)
    known   bool (h, w): pixels that are looked at; without any, all frames count as alike
    noise   standard deviation that does not count as texture
    """
    if not known.any():
        return np.ones((len(frames), len(frames)), np.float32)

    def texture(frame: np.ndarray) -> np.ndarray:
        luma = channel_mean(frame)
        return np.asarray((luma - cv2.GaussianBlur(luma, (0, 0), _TEXTURE))[known])

    samples = np.stack(in_threads(texture, frames))
    products = samples @ samples.T
    scale = np.sqrt(np.diag(products) + noise**2 * samples.shape[1])
    correlation = np.clip(products / scale[:, None] / scale[None], 0, 1)
    np.fill_diagonal(correlation, 1)
    return np.asarray(correlation)


def independent_frames(correlation: np.ndarray) -> float:
    """How many frames with independent texture are worth as much: 1 for a still shot, at most T."""
    return float(len(correlation) ** 2 / correlation.sum())


def distinct_frames(correlation: np.ndarray) -> np.ndarray:
    """int (n,), increasing: frames whose mean shows less of the background; of those that are alike, only some.

    A camera that rests for a while would make the background there look like a part of the mark. Each frame weighs the
    less, the more others are like it, and frames are taken evenly from the sum of these weights.
    """
    weights = np.cumsum(1 / correlation.sum(1))
    even = (np.arange(len(weights)) + 0.5) / len(weights)
    return np.unique(np.searchsorted(weights / weights[-1], even))
