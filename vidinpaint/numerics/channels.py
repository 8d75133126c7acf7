"""Operations across the three channels: NumPy's own are several times slower along so short an axis."""

import cv2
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


def per_channel(values: np.ndarray) -> np.ndarray:
    """float32 (..., w, 3) of float32 (..., w): the same value in each, to calculate with pixels."""
    return cv2.merge([values.reshape(-1, values.shape[-1])] * 3).reshape(*values.shape, 3)


def pixels_where(mask: np.ndarray, inside: np.ndarray, outside: np.ndarray) -> np.ndarray:
    """As `np.where`, for a mask bool (..., w) and pixels float32 (..., w, 3)."""
    rows = -1, mask.shape[-1]
    result = cv2.copyTo(inside.reshape(*rows, 3), mask.reshape(rows).view(np.uint8), outside.copy().reshape(*rows, 3))
    return result.reshape(outside.shape)
