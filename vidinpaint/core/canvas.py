"""`Canvas`: a window's pixels, and where each of them came from."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import IntEnum

import numpy as np

InpaintImage = Callable[[np.ndarray, np.ndarray], np.ndarray]
"""inpaint(image float32 (h, w, 3) RGB in [0, 1], mask bool (h, w), True = inpaint): a completed copy."""


class Source(IntEnum):
    """Where a pixel came from; the composite, the report and debug images all use it."""

    ORIGINAL = 0
    PROPAGATED = 1
    UNBLENDED = 2
    SYNTHESISED = 3
    UNFILLED = 4


@dataclass(frozen=True)
class Canvas:
    """The frames that a window owns, in one of its crops.

    pixels    float32 (T, H, W, 3) RGB in [0, 1]
    source    uint8 (T, H, W), values of `Source`
    thin      bool (T, H, W): the parts of the masks that are as thin as letters and wires. Default: None, no such parts
    doubted   bool (T, H, W): pixels that may show what passes by, and tell nothing about the background beside them.
              Default: None, no such pixels
    strain    uint8 (T, H, W): how much the flow has deformed what was propagated, in per cent. Default: None, not known
    luma      int16 (T, H * block, W * block), where the pixels are blocks: see `propagation/full_size_luma.py`.
              Default: None, they are not
    """

    pixels: np.ndarray
    source: np.ndarray
    thin: np.ndarray | None = None
    doubted: np.ndarray | None = None
    strain: np.ndarray | None = None
    luma: np.ndarray | None = None

    def __post_init__(self) -> None:
        if self.pixels.dtype != np.float32 or self.pixels.shape != (*self.source.shape, 3):
            raise ValueError(
                f"expected float32 pixels {(*self.source.shape, 3)}, found {self.pixels.dtype} {self.pixels.shape}"
            )
        if self.source.dtype != np.uint8:
            raise ValueError(f"expected a uint8 source map, found {self.source.dtype}")

    @property
    def block(self) -> int:
        """Pixels of the frames along a side of one of its own: 1, unless it has `luma`."""
        return 1 if self.luma is None else self.luma.shape[1] // self.source.shape[1]

    @property
    def unfilled(self) -> np.ndarray:
        """bool (T, H, W), True where a masked pixel has no value yet."""
        return self.is_from(Source.UNFILLED)

    @property
    def inpainted(self) -> np.ndarray:
        """bool (T, H, W), True for every masked pixel, with a value or without."""
        return self.source.astype(bool)

    def is_from(self, source: Source) -> np.ndarray:
        """bool (T, H, W); compared with the member itself, NumPy would first widen every pixel to 64 bits."""
        return np.asarray(self.source == source.value)

    def source_with(self, source: Source, where: np.ndarray) -> np.ndarray:
        """A copy of the sources in which some pixels, bool (T, H, W), have another one."""
        changed = self.source.copy()
        changed[where] = source
        return changed

    def synthesised(self, pixels: np.ndarray) -> "Canvas":
        """A canvas with `pixels`, float32 (T, H, W, 3), whose unfilled pixels are marked as synthesised."""
        return Canvas(pixels, self.source_with(Source.SYNTHESISED, self.unfilled), luma=self.luma)
