"""Affine maps of the plane, as float64 (3, 3) that act on (x, y, 1), and pictures seen through them."""

import cv2
import numpy as np

_LONGEST = 32_000  # row that OpenCV can sample


def translation(x: float, y: float) -> np.ndarray:
    """The map that adds (x, y)."""
    return np.array([[1, 0, x], [0, 1, y], [0, 0, 1]], np.float64)


def from_blocks(side: float) -> np.ndarray:
    """The map from blocks of side x side pixels to the pixels, centre to centre."""
    return np.asarray(translation((side - 1) / 2, (side - 1) / 2) @ np.diag([side, side, 1]))


def mapped(affine: np.ndarray, points: np.ndarray) -> np.ndarray:
    """Where points (..., 2) go."""
    return np.asarray(points @ affine[:2, :2].T + affine[:2, 2])


def displacements(affine: np.ndarray, shape: tuple[int, ...]) -> np.ndarray:
    """float32 (h, w, 2): the map as optical flow in a picture of the shape (h, w)."""
    along_x, along_y, shift = ((affine - np.eye(3))[:2].T @ (1, 1j)).astype(np.complex64)
    rows, columns = (np.arange(side, dtype=np.float32) for side in shape)
    return np.asarray(np.add.outer(rows * along_y + shift, columns * along_x)[..., None].view(np.float32))


def seen_through(
    affine: np.ndarray, picture: np.ndarray, shape: tuple[int, ...], interpolation: int = cv2.INTER_LINEAR
) -> np.ndarray:
    """A picture of the shape (h, w) that shows what another one has where the map leads.

    A bool mask stays one. Beyond its edge, a picture (H, W) is 0, and one with channels goes on as at the edge.
    """
    if picture.dtype == bool:
        return seen_through(affine, picture.view(np.uint8), shape, cv2.INTER_NEAREST).view(bool)
    flags = interpolation | cv2.WARP_INVERSE_MAP
    return np.asarray(cv2.warpAffine(picture, affine[:2], shape[::-1], flags=flags, borderMode=_border(picture)))


def values_at(picture: np.ndarray, points: np.ndarray, interpolation: int = cv2.INTER_LINEAR) -> np.ndarray:
    """Those of a picture (H, W) or (H, W, C) at one or more points (..., 2); otherwise as `seen_through`."""
    if picture.dtype == bool:
        return values_at(picture.view(np.uint8), points, cv2.INTER_NEAREST).view(bool)
    places, border = points.astype(np.float32).reshape(1, -1, 2), _border(picture)
    rows = (places[:, start : start + _LONGEST] for start in range(0, places.shape[1], _LONGEST))
    values = [cv2.remap(picture, row, None, interpolation, borderMode=border)[0] for row in rows]  # type: ignore[call-overload]
    return np.concatenate(values).reshape(*points.shape[:-1], *picture.shape[2:])


def _border(picture: np.ndarray) -> int:
    return cv2.BORDER_CONSTANT if picture.ndim == 2 else cv2.BORDER_REPLICATE
