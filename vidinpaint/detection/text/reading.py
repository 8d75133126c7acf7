"""`read_lines`: the characters of lines of text, read by the recogniser of PP-OCR, which OpenCV runs.

It reads English, digits and Chinese.
"""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.weights.catalogue import BUNDLED_FOLDER, Weights, find
from vidinpaint.weights.onnx_network import OnnxNetwork

READER = Weights(
    "pp_ocr_v4_rec",
    "text_reader",
    "pp_ocr_v4_rec.onnx",
    "reads text: the recogniser of PP-OCRv4, mobile",
    "https://github.com/PaddlePaddle/PaddleOCR",
    "Apache-2.0",
    bundled=True,
)

CHARACTERS = BUNDLED_FOLDER / "pp_ocr_v4_rec.txt"  # one a line, in the order of the network's classes
HEIGHT = 48  # pixels of a line as the network sees it
STEP = 32  # pixels; widths are multiples of it, so that OpenCV plans the network for few sizes
COLUMNS = 8  # pixels from one class that the network gives to the next
MARGIN = 0.1  # of the height of a line, around it
BLANK = 0  # the class of "no character", which separates equal ones


def read_lines(footage: Footage, found: Sequence[Detection]) -> list[Detection]:
    """What was found, with the `text` of each line of text that has none yet.

    Each is read once, in the middle of the time in which it is shown. Raises WeightsError for a recogniser that is
    damaged or another network.
    """
    read = list(found)
    unread = [number for number, one in enumerate(found) if one.kind == "text" and not one.text]
    if not unread:
        return read
    reader = LineReader(find(READER.method, "", (READER,)))
    for number in sorted(unread, key=lambda number: found[number].middle):  # so that the clip is read in order
        line, frame = found[number], found[number].middle
        part = _part(footage.rgb(frame, frame + 1)[0], line.at(frame).box)
        read[number] = replace(line, text=reader.text(part))
        footage.progress(len(footage) / len(unread))
    return read


class Character(NamedTuple):
    """column: one of the picture that lies within it; probability: 0 to 1, as the recogniser sees it."""

    sign: str
    column: int
    probability: float


class LineReader:
    """The recogniser of a file in ONNX format. Raises WeightsError for another one."""

    def __init__(self, path: Path) -> None:
        self._characters = ["", *CHARACTERS.read_text(encoding="utf-8").splitlines(), " "]
        classes = len(self._characters)
        self._network = OnnxNetwork(path, "the recogniser of PP-OCRv4", (HEIGHT, STEP), (1, STEP // COLUMNS, classes))

    def text(self, picture: np.ndarray) -> str:
        """The text of one line, uint8 (h, w, 3) RGB; empty where there is none."""
        return "".join(character.sign for character in self.characters(picture)).strip()

    def characters(self, picture: np.ndarray) -> list[Character]:
        """The same one by one."""
        width = max(1, round(picture.shape[1] * HEIGHT / picture.shape[0]))
        line = np.zeros((HEIGHT, -(-width // STEP) * STEP, 3), np.float32)
        line[:, :width] = cv2.resize(picture, (width, HEIGHT))[..., ::-1] / np.float32(127.5) - 1
        probabilities = self._network(line)[0]
        classes = probabilities.argmax(1)
        firsts = np.flatnonzero((classes != BLANK) & (np.diff(classes, prepend=BLANK) != 0))
        columns = (firsts + 0.5) * COLUMNS * picture.shape[1] / width
        return [
            Character(self._characters[classes[first]], int(column), float(probabilities[first].max()))
            for first, column in zip(firsts, columns)
        ]


def _part(picture: np.ndarray, box: Box) -> np.ndarray:
    """What a picture shows of a line, whose box may lie outside."""
    x, y, margin = box.x, box.y, round(MARGIN * box.height)
    rows = np.clip(np.arange(y - margin, y + box.height + margin), 0, picture.shape[0] - 1)
    columns = np.clip(np.arange(x - margin, x + box.width + margin), 0, picture.shape[1] - 1)
    return picture[np.ix_(rows, columns)]
