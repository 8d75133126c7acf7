"""`LineDetector`: the text detector of PP-OCR, run by OpenCV."""

from pathlib import Path

import cv2
import numpy as np

from vidinpaint.detection.text.probability_map import Found, line_boxes
from vidinpaint.numerics.imagenet import DEVIATION, MEAN
from vidinpaint.weights.catalogue import Weights
from vidinpaint.weights.onnx_network import OnnxNetwork

DETECTOR = Weights(
    "pp_ocr_v4_det",
    "text",
    "pp_ocr_v4_det.onnx",
    "the text detector of PP-OCRv4, mobile",
    "https://github.com/PaddlePaddle/PaddleOCR",
    "Apache-2.0",
    bundled=True,
)

AS_TRAINED = np.column_stack([np.eye(3)[::-1] / 255, -MEAN]) / DEVIATION[:, None]
"""From RGB in 0..255. PP-OCR feeds BGR, but does not turn the statistics round."""
STRIDE = 32  # the network halves its input five times
LEAST_SCORE = 0.5  # of the mean probability of a line; the value of PP-OCR
LARGEST_SCALE = 2.0  # of small pictures, whose letters have too few pixels for the network; more shows it nothing new


class LineDetector:
    """The detector of a file in ONNX format. Raises WeightsError for another one."""

    def __init__(self, path: Path, longest: int) -> None:
        """longest: pixels of the longer side of what the network sees; other pictures are scaled to it."""
        self._network = OnnxNetwork(path, "the text detector of PP-OCR", (STRIDE, STRIDE), (1, 1, STRIDE, STRIDE))
        self._longest = longest

    def lines(self, picture: np.ndarray) -> list[Found]:
        """The lines of text in a picture uint8 (H, W, 3) RGB, with boxes in its pixels."""
        height, width = picture.shape[:2]
        scale = min(LARGEST_SCALE, self._longest / max(height, width))
        if min(height, width) * scale < 1:  # a strip of which no row would be left
            return []
        probability = self._probability(
            cv2.resize(
                picture, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA if scale < 1 else cv2.INTER_CUBIC
            )
        )
        return [line.scaled(1 / scale, width, height) for line in line_boxes(probability, LEAST_SCORE)]

    def _probability(self, picture: np.ndarray) -> np.ndarray:
        """float32 (h, w), 0 to 1."""
        height, width = picture.shape[:2]
        padded = np.zeros((-(-height // STRIDE) * STRIDE, -(-width // STRIDE) * STRIDE, 3), np.float32)
        padded[:height, :width] = cv2.transform(picture.astype(np.float32), AS_TRAINED)
        return self._network(padded)[0, 0, :height, :width]
