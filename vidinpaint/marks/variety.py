"""`variety`: which frames show another picture behind a mark, and whether any do."""

import cv2
import numpy as np

from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import stacked

_TEXTURE = 4.0  # pixels: sigma of the blur that parts texture from shading
_STILL = 2.0  # frames that differ: with fewer, none shows what is under the mark


def variety(frames: np.ndarray, mask: np.ndarray) -> tuple[np.ndarray, bool]:
    """The `distinct_frames` of frames float32 (T, h, w, 3), and whether the picture around a mask (h, w) rests."""
    correlation = correlations(frames, ~dilate(mask, 2), NOISE)
    distinct = distinct_frames(correlation)
    return distinct, independent_frames(correlation[np.ix_(distinct, distinct)]) < _STILL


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

    samples = stacked(texture, frames)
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
