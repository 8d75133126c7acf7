"""`TiledNetwork`: a bundled network that tells something of each pixel, for pictures of any size."""

from itertools import product

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.onnx_network import OnnxNetwork

STRIDE = 8  # most networks halve their input up to three times
TILE, OVERLAP = 512, 64  # pixels: large pictures are looked at in parts, which bounds the memory


class TiledNetwork:
    """Takes float32 (H, W, inputs), returns float32 (H, W, results). Several threads may call it at once."""

    def __init__(self, weights: Weights, name: str, inputs: int, results: int, stride: int = STRIDE) -> None:
        """name: what it is, for messages; stride: of its coarsest level. Raises WeightsError for a damaged file."""
        path, size = find(weights.method, "", (weights,)), (stride, stride)
        self._stride = stride
        self._network, self._results = OnnxNetwork(path, name, size, (1, results, *size), inputs), results

    def __call__(self, picture: np.ndarray) -> np.ndarray:
        height, width = picture.shape[:2]
        missing = (0, 0), (0, -height % self._stride), (0, -width % self._stride)  # in planes
        padded = np.pad(picture.transpose(2, 0, 1), missing, "edge").transpose(1, 2, 0) if np.any(missing) else picture
        found = np.empty((height, width, self._results), np.float32)
        for y, x in product(range(0, height, TILE), range(0, width, TILE)):
            tile = Box(x, y, min(TILE, width - x), min(TILE, height - y))
            seen = tile.expanded(OVERLAP, OVERLAP, padded.shape[1], padded.shape[0])
            found[tile.slices] = self._network(padded[seen.slices])[0].transpose(1, 2, 0)[tile.within(seen).slices]
        return found
