"""`line_boxes`: the boxes of text lines in the probability map of a text detector.

Source: Liao et al., "Real-time Scene Text Detection with Differentiable Binarization" (AAAI 2020), section 3.5: the
network marks each line by a region that was shrunk by a distance D = area * r / perimeter; binarise, take the connected
regions, and expand each by the distance that undoes the shrinking.
"""

import math
from collections.abc import Callable
from dataclasses import dataclass, replace

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.slanted.slant import Slant

BINARY = 0.3  # of the probability; the value of the paper and of PP-OCR
UNCLIP = 1.6  # r of the expansion; the value of PP-OCR, between 1.5 of the paper and 2.0 for curved text
LEAST_SIDE = 2  # pixels of the map; smaller regions are specks
STEEPEST = 8.0  # degrees up to which a line counts as level
OBLONG = 1.5  # times as long as wide, from which a region has a direction


@dataclass(frozen=True)
class Found:
    """A line of text in one frame: its box, and the mean probability inside, 0 to 1.

    slant  how it lies in its box. Default: None, it is level
    """

    box: Box
    score: float
    slant: Slant | None = None

    def moved(self, x: int, y: int) -> "Found":
        """The same level line in a frame, if it was found in the part of it that begins at (x, y)."""
        return Found(replace(self.box, x=self.box.x + x, y=self.box.y + y), self.score)

    def scaled(self, factor: float, width: int, height: int) -> "Found":
        """The same line in a picture that is larger by a factor, of width x height pixels."""
        box = self.box
        left, top = int(box.x * factor), int(box.y * factor)
        right = min(width, round((box.x + box.width) * factor + 0.5))
        bottom = min(height, round((box.y + box.height) * factor + 0.5))
        slant = self.slant and self.slant.scaled(factor)
        return Found(Box(left, top, max(1, right - left), max(1, bottom - top)), self.score, slant)


FindLines = Callable[[np.ndarray], list[Found]]
"""find(picture): the lines of text in a picture uint8 (H, W, 3) RGB."""


def level_lines(find: FindLines) -> FindLines:
    """Finds only those that are level."""
    return lambda picture: [line for line in find(picture) if line.slant is None]


def line_boxes(probability: np.ndarray, least_score: float) -> list[Found]:
    """The lines of text, from top to bottom.

    probability  float32 (h, w), 0 to 1
    least_score  of the mean probability of a line, 0 to 1
    """
    binary = (probability > BINARY).astype(np.uint8)
    contours, _ = cv2.findContours(binary, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)
    found = [line for contour in contours if (line := _line(contour, probability, least_score))]
    return sorted(found, key=lambda line: (line.box.y, line.box.x))


def _line(contour: np.ndarray, probability: np.ndarray, least_score: float) -> Found | None:
    region = Slant.around(contour)
    if region.height < LEAST_SIDE:
        return None
    x, y, width, height = cv2.boundingRect(contour)
    inside = np.zeros((height, width), np.uint8)
    cv2.drawContours(inside, [contour - (x, y)], -1, 1, -1)
    score = float(probability[y : y + height, x : x + width][inside > 0].mean())
    if score < least_score:
        return None
    margin = math.ceil(UNCLIP * region.length * region.height / (2 * (region.length + region.height)))
    rows, columns = probability.shape
    is_level = abs(region.degrees) <= STEEPEST or region.length < OBLONG * region.height
    box = Box(x, y, width, height).expanded(margin, margin, columns, rows)
    return Found(box, score, None if is_level else region.expanded(margin))
