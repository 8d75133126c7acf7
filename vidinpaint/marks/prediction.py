"""`predict`: what the pixels around a mark say of the background under it."""

import numpy as np

from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation


def predict(frames: np.ndarray, unknown: np.ndarray) -> np.ndarray:
    """The frames with their unknown pixels interpolated smoothly: float32 (T, h, w, C), unknown (h, w)."""
    return smooth_interpolation(frames, np.broadcast_to(unknown, frames.shape[:3]), ROUGH)
