"""Operations across the channels of pictures and flow: NumPy's own are several times slower along so short an axis."""

from collections.abc import Callable

import cv2
import numpy as np

from vidinpaint.numerics.kernels import kernel, read_only


def channel_mean(values: np.ndarray) -> np.ndarray:
    """float32 (...) of float32 (..., 3)."""
    return _of_channels(_write_mean, values)


def channel_max(values: np.ndarray) -> np.ndarray:
    """float32 (...) of (..., 3)."""
    return _of_channels(_write_extreme, values, np.float32(1))


def channel_min(values: np.ndarray) -> np.ndarray:
    """float32 (...) of (..., 3)."""
    return _of_channels(_write_extreme, values, np.float32(-1))


def _of_channels(write: Callable[..., None], values: np.ndarray, *more: np.float32) -> np.ndarray:
    result = np.empty(values.shape[:-1], np.float32)
    flat = read_only(np.asarray(values, np.float32).reshape(3 * result.size))
    write(flat, *more, result.reshape(-1))
    return result


@kernel
def _write_mean(values, result):  # type: ignore[no-untyped-def]
    for k in range(len(result)):
        result[k] = (values[3 * k] + values[3 * k + 1] + values[3 * k + 2]) / np.float32(3)


@kernel
def _write_extreme(values, sign, result):  # type: ignore[no-untyped-def]
    for k in range(len(result)):
        result[k] = sign * max(sign * values[3 * k], sign * values[3 * k + 1], sign * values[3 * k + 2])


def grey_levels(frame: np.ndarray) -> np.ndarray:
    """float32 (H, W) in 0..255, by BT.601, of a frame float32 (H, W, 3) RGB in [0, 1]."""
    return cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY) * np.float32(255)


def lengths(motion: np.ndarray) -> np.ndarray:
    """float32 (...) of vectors (..., 2)."""
    return np.asarray(np.abs(np.ascontiguousarray(motion, np.float32).view(np.complex64)[..., 0]))


def per_channel(values: np.ndarray) -> np.ndarray:
    """float32 (..., w, 3) of float32 (..., w): the same value in each, to calculate with pixels."""
    return cv2.merge([values.reshape(-1, values.shape[-1])] * 3).reshape(*values.shape, 3)


def pixels_where(mask: np.ndarray, inside: np.ndarray, outside: np.ndarray) -> np.ndarray:
    """As `np.where`, for a mask bool (..., w) and pixels float32 (..., w, C)."""
    if not mask.size:
        return outside.copy()
    shape = -1, *outside.shape[-2:]
    where = mask.reshape(shape[:2]).view(np.uint8)
    result = cv2.copyTo(inside.reshape(shape), where, outside.copy().reshape(shape))
    return result.reshape(outside.shape)


def put_pixels(pixels: np.ndarray, places: np.ndarray, values: np.ndarray) -> None:
    """Write values (N, C) into pixels (..., C) at flat places int (N,); each is copied as one item."""
    item = f"V{pixels.shape[-1] * pixels.itemsize}"
    pixels.view(item).put(places, np.ascontiguousarray(values, pixels.dtype).view(item))


def pixels_in(pixels: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """(N, C): `pixels[mask]` of pixels (..., C) and a mask bool (...)."""
    return pixels.reshape(-1, pixels.shape[-1]).compress(mask.ravel(), 0)
