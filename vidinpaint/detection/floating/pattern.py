"""`Pattern`: some edges, and how much of them a picture shows at each place."""

import cv2
import numpy as np


class Pattern:
    """Edges float32 (h, w, 2), for pictures of a shape (H, W), outside of which it may be by a margin (x, y).

    The two channels are taken as complex numbers, so that one transform does for both: a third of the time that
    OpenCV's own matching takes.
    """

    def __init__(self, edges: np.ndarray, shape: tuple[int, ...], margin: tuple[int, int] = (0, 0)) -> None:
        self.size, self.margin = edges.shape[1::-1], margin
        self._places = [side + 2 * more - own + 1 for side, more, own in zip(shape, margin[::-1], edges.shape)]
        self._shape = [cv2.getOptimalDFTSize(side + more) for side, more in zip(shape, margin[::-1])]
        self._spectrum = self._transformed(edges / np.float32(np.square(edges).sum() + 1), (0, 0))

    def shares(self, edges: np.ndarray) -> np.ndarray:
        """Of edges float32 (H, W, 2): float32, 1 for all of the pattern, at [y, x] of its corner plus the margin."""
        products = cv2.mulSpectrums(self._transformed(edges, self.margin), self._spectrum, 0, conjB=True)
        return np.ascontiguousarray(cv2.idft(products, flags=cv2.DFT_SCALE)[: self._places[0], : self._places[1], 0])

    def _transformed(self, edges: np.ndarray, corner: tuple[int, int]) -> np.ndarray:
        padded = np.zeros((*self._shape, 2), np.float32)
        padded[corner[1] :, corner[0] :][: len(edges), : edges.shape[1]] = edges
        return np.asarray(cv2.dft(padded))
