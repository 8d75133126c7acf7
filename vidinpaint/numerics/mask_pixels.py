"""`MaskPixels`: the mask pixels of several frames as flat lists, as compiled kernels read them."""

from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from vidinpaint.numerics.kernels import kernel, read_only, run_in_ranges
from vidinpaint.numerics.morphology import areas, next_run


class PixelArrays(NamedTuple):
    """The arrays of `MaskPixels`, as one argument of a kernel."""

    offsets: np.ndarray
    y: np.ndarray
    x: np.ndarray


@dataclass(frozen=True)
class MaskPixels:
    """Pixels of frame t are the entries offsets[t] to offsets[t + 1] of y and x, in reading order.

    offsets  int64 (T + 1,)
    y, x     int32 (N,)
    """

    offsets: np.ndarray
    y: np.ndarray
    x: np.ndarray

    @classmethod
    def of(cls, masks: np.ndarray, frames: slice = slice(None)) -> "MaskPixels":
        """All True pixels of masks bool (T, H, W), or only those of the given frames."""
        counts = np.zeros(len(masks) + 1, np.int64)
        counts[1:][frames] = areas(masks[frames])
        offsets = np.cumsum(counts)
        pixels = cls(offsets, *np.empty((2, offsets[-1]), np.int32))
        run_in_ranges(_list, len(masks), read_only(masks), pixels.arrays)
        return pixels

    def __len__(self) -> int:
        return len(self.y)

    @property
    def arrays(self) -> PixelArrays:
        """For kernels."""
        return PixelArrays(self.offsets, self.y, self.x)

    @property
    def t(self) -> np.ndarray:
        """int64 (N,): the frame of every pixel."""
        return np.repeat(np.arange(len(self.offsets) - 1), np.diff(self.offsets))

    def index_map(self, shape: tuple[int, ...]) -> np.ndarray:
        """int32 (T, H, W): the entry of each pixel, -1 where it is not in the list.

        Frames without any entry are not written, so that they take neither time nor memory: they must not be read.
        """
        index = np.empty(shape, np.int32)
        run_in_ranges(_number, len(index), self.arrays, index)
        return index

    def write(self, values: np.ndarray, masks: np.ndarray) -> None:
        """Set these pixels of masks bool (T, H, W) to the values bool (N,)."""
        _write(self.arrays, values, masks)


@kernel
def _write(mask_pixels, values, masks):  # type: ignore[no-untyped-def]
    offsets, ys, xs = mask_pixels
    for t in range(len(masks)):
        for k in range(offsets[t], offsets[t + 1]):
            masks[t, ys[k], xs[k]] = values[k]


@kernel
def _number(start, stop, mask_pixels, index):  # type: ignore[no-untyped-def]
    offsets, ys, xs = mask_pixels
    for t in range(start, stop):
        for y in range(index.shape[1] if offsets[t] < offsets[t + 1] else 0):
            for x in range(index.shape[2]):
                index[t, y, x] = -1
        for k in range(offsets[t], offsets[t + 1]):
            index[t, ys[k], xs[k]] = k


@kernel
def _list(start, stop, masks, mask_pixels):  # type: ignore[no-untyped-def]
    offsets, ys, xs = mask_pixels
    for t in range(start, stop):
        k, y, last = offsets[t], 0, np.int64(0)
        while k < offsets[t + 1]:
            first, last = next_run(masks[t, y], last, np.int64(0))
            for x in range(first, last):
                ys[np.uint64(k + x - first)], xs[np.uint64(k + x - first)] = y, x
            k += last - first
            if last == masks.shape[2]:
                y, last = y + 1, np.int64(0)
