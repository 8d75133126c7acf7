"""`Lattice`: the places of the copies of a repeated mark, and how they are laid on one another."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

import cv2
import numpy as np

MARGIN = 24  # pixels of the neighbouring copies that a tile holds on each side, so that filters leave no seams


@dataclass(frozen=True, eq=False)
class Lattice:
    """Copies in a frame of height x width pixels. A tile is the rectangle around one of them, of h x w pixels.

    basis  float64 (2, 2): x and y of two shifts; their whole multiples, and the sums of these, lead from copy to copy
    """

    basis: np.ndarray
    height: int
    width: int

    @property
    def size(self) -> np.ndarray:
        """int (2,): width and height of the frame."""
        return np.array([self.width, self.height])

    def shifts(self, reach: np.ndarray) -> np.ndarray:
        """float64 (N, 2): x and y of all shifts that are smaller than a width and a height, with (0, 0)."""
        across, down = np.ceil(reach @ np.abs(np.linalg.inv(self.basis))).astype(int)
        shifts = np.mgrid[-across : across + 1, -down : down + 1].reshape(2, -1).T @ self.basis
        return np.asarray(shifts[(np.abs(shifts) < reach).all(1)])

    def tiles(self, picture: np.ndarray, offset: np.ndarray | float = 0) -> Iterator[tuple[np.ndarray, np.ndarray]]:
        """Each tile of a picture float32 (height, width), float32 (h, w), and where it is in the frame, bool (h, w).

        offset  x and y by which all tiles are moved. Default: 0
        """
        size, flags = 2 * self._half + 1, cv2.INTER_CUBIC | cv2.WARP_INVERSE_MAP
        for corner in self.shifts(self.size // 2 + self._half + np.abs(offset)) + offset + self.size // 2 - self._half:
            x, y = (first + np.arange(length) for first, length in zip(corner, size))
            inside = np.outer((y >= 0) & (y <= self.height - 1), (x >= 0) & (x <= self.width - 1))
            move = np.column_stack([np.eye(2), corner])
            yield cv2.warpAffine(picture, move, size.tolist(), flags=flags, borderMode=cv2.BORDER_REPLICATE), inside

    def mean(self, picture: np.ndarray) -> np.ndarray:
        """float32 (h, w): that of the tiles of a picture (height, width)."""
        tiles = self.tiles(picture.astype(np.float32))
        total, count = np.asarray(sum(inside * np.stack([tile, inside]) for tile, inside in tiles))
        return np.asarray(total / np.maximum(count, 1))

    def unfolded(self, tile: np.ndarray) -> np.ndarray:
        """float32 (height, width): a frame full of a tile float32 (h, w)."""
        return cv2.remap(tile, self._places, None, cv2.INTER_CUBIC)  # type: ignore[call-overload, no-any-return]

    @cached_property
    def _half(self) -> np.ndarray:
        return np.asarray(np.ceil(np.abs(self.basis).sum(0) / 2).astype(int) + MARGIN)

    @cached_property
    def _places(self) -> np.ndarray:
        """float32 (height, width, 2): x and y of each pixel in its tile."""
        pixels = (np.indices((self.width, self.height)).T - self.size // 2).astype(np.float32)
        basis = self.basis.astype(np.float32)
        return np.ascontiguousarray(pixels - (pixels @ np.linalg.inv(basis)).round() @ basis + self._half, np.float32)


def shortest(basis: np.ndarray) -> np.ndarray:
    """float64 (2, 2): the two shortest shifts that span the same lattice, the shorter first (Lagrange's reduction)."""
    short, long = sorted(basis, key=np.linalg.norm)
    rest = long - round(short @ long / (short @ short)) * short
    return shortest(np.array([short, rest])) if rest @ rest < short @ short else np.array([short, rest])
