"""`thumbnail`: small grey images of frames, for the scan."""

from dataclasses import dataclass

import cv2
import numpy as np

from vidinpaint.core.clip import PixelFormat

LINES = 32  # columns, and rows, of a frame that are kept whole, at least


@dataclass(frozen=True)
class ScannedFrame:
    """One frame of a scan.

    pts      its time stamp
    grey     uint8 (h, w): a small image of it
    columns  uint8 (H, w): some of its columns with all their rows, in grey
    rows     uint8 (h, W): and some of its rows
    """

    pts: int
    grey: np.ndarray
    columns: np.ndarray
    rows: np.ndarray

    @classmethod
    def of(cls, pts: int, planes: list[np.ndarray], format: PixelFormat, side: int) -> "ScannedFrame":
        """The arguments are those of `thumbnail`."""
        plane = planes[1 if format.kind == "rgb" else 0]
        down, across = (max(1, length // LINES) for length in plane.shape)
        columns, rows = (
            (lines >> max(0, format.bits - 8)).astype(np.uint8) for lines in (plane[:, ::across], plane[::down])
        )
        return cls(pts, thumbnail(planes, format, side), columns, rows)


def thumbnail(planes: list[np.ndarray] | tuple[np.ndarray, ...], format: PixelFormat, side: int) -> np.ndarray:
    """A grey image uint8 (h, w) of one frame, with its aspect ratio and a shorter side of at most `side` pixels.

    planes: (H, W) each. YUV gives its luma codes unchanged, RGB a mean with BT.601 weights.
    """
    rows, columns = planes[0].shape
    scale = min(1, side / min(rows, columns))
    size = round(scale * columns), round(scale * rows)
    colours = planes[:3] if format.kind == "rgb" else planes[:1]
    contiguous = [np.ascontiguousarray(plane) for plane in colours]  # OpenCV does not accept reversed rows
    small = [cv2.resize(plane, size, interpolation=cv2.INTER_AREA).astype(np.float32) for plane in contiguous]
    grey = small[0] if len(small) == 1 else 0.299 * small[0] + 0.587 * small[1] + 0.114 * small[2]
    return np.asarray(np.rint(grey / 2 ** max(0, format.bits - 8)).clip(0, 255), np.uint8)
