"""`OnnxNetwork`: a network in a file in ONNX format, run by OpenCV."""

from contextlib import suppress
from pathlib import Path

import cv2
import numpy as np

from vidinpaint.core.errors import WeightsError


class OnnxNetwork:
    """Takes a picture float32 (H, W, channels) as it was trained; returns float32 values.

    Several threads may call it at once: each of them then gets a copy of the network, which is kept. The values do
    not depend on the number of OpenCV's own threads.
    """

    def __init__(
        self, path: Path, name: str, size: tuple[int, int], result: tuple[int, ...], channels: int = 3
    ) -> None:
        """name: what it is, for messages; result: the shape of what it returns for a picture of this size (H, W).

        Raises WeightsError for a file that is damaged, or another network.
        """
        self._path, shape = path, None
        self._unused: list[cv2.dnn.Net] = []
        with suppress(OSError, cv2.error):  # its text names lines of OpenCV's own code
            shape = self(np.zeros((*size, channels), np.float32)).shape
        if shape != result:
            remedy = "Choose another file, or remove this one."
            raise WeightsError(name, f"a file that is damaged or another network, '{path}'", remedy)

    def __call__(self, picture: np.ndarray) -> np.ndarray:
        try:
            network = self._unused.pop()
        except IndexError:
            network = cv2.dnn.readNetFromONNX(np.fromfile(self._path, np.uint8))  # by name, only ASCII on Windows
        network.setInput(np.ascontiguousarray(picture.transpose(2, 0, 1)[None]))
        values = np.asarray(network.forward(), np.float32)
        self._unused.append(network)
        return values
