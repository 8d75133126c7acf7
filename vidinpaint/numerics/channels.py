"""The mean and the extremes of the three channels: ten times faster than `mean` and `max` over so short an axis."""

import numpy as np

_THIRDS = np.full(3, 1 / 3, np.float32)


def channel_mean(values: np.ndarray) -> np.ndarray:
    """float32 (...) of float32 (..., 3)."""
    return np.asarray(values @ _THIRDS)


def channel_max(values: np.ndarray) -> np.ndarray:
    """(...) of (..., 3)."""
    return np.asarray(np.maximum(np.maximum(values[..., 0], values[..., 1]), values[..., 2]))


def channel_min(values: np.ndarray) -> np.ndarray:
    """(...) of (..., 3)."""
    return np.asarray(np.minimum(np.minimum(values[..., 0], values[..., 1]), values[..., 2]))
