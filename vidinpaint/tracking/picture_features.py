"""`PictureFeatures`: describes each place of a picture, so that an object can be recognised in another frame.

The first fifteen blocks of EfficientNet-Lite0 (Tan and Le 2019), trained to name what photos show.
"""

import cv2
import numpy as np

from vidinpaint.numerics.resampling import as_square, block_means
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.onnx_network import OnnxNetwork

FILE = "picture_features.onnx"
PICTURE_FEATURES = Weights(
    "picture_features",
    "track",
    FILE,
    "the first stages of EfficientNet-Lite0, ImageNet, for tracking",
    "https://github.com/tensorflow/tpu/tree/master/models/official/efficientnet/lite",
    "Apache-2.0",
    bundled=True,
)

SIDE = 320  # pixels to which a picture is scaled, both ways
GRID = SIDE // 4  # places along each side that are described
FEATURES = 448  # of the network
COLOURS = 7  # Lab, its squares, and a constant


class PictureFeatures:
    """Raises WeightsError for a file that is damaged or another network."""

    def __init__(self) -> None:
        path = find(PICTURE_FEATURES.method, PICTURE_FEATURES.name, (PICTURE_FEATURES,))
        self._network = OnnxNetwork(path, "the network for tracking", (32, 32), (1, FEATURES, 8, 8))

    def __call__(self, picture: np.ndarray) -> np.ndarray:
        """float32 (GRID * GRID, FEATURES + COLOURS), row by row, of a picture uint8 (h, w, 3) RGB of any size."""
        scaled = as_square(picture, SIDE)
        deep = self._network(scaled.astype(np.float32) / np.float32(127.5) - np.float32(1))[0]
        small = cv2.resize(scaled, (GRID, GRID), interpolation=cv2.INTER_AREA)
        colour = cv2.cvtColor(small, cv2.COLOR_RGB2LAB).astype(np.float32) / np.float32(128) - np.float32(1)
        constant = np.ones((GRID, GRID, 1), np.float32)
        shallow = np.dstack([colour, colour * colour, constant]).reshape(GRID * GRID, COLOURS)
        return np.vstack([deep.reshape(FEATURES, -1), shallow.T]).T  # stays in the order that the network gave it


def in_blocks(features: np.ndarray, side: int) -> np.ndarray:
    """float32 (F, GRID / side, GRID / side): the means of features (GRID * GRID, F) in blocks of side x side places."""
    return block_means(features.T.reshape(-1, GRID), side).reshape(-1, GRID // side, GRID // side)
