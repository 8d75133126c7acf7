"""`TextInMask`: whether a mask holds text that changes, as a clock, a score and subtitles do.

The mean of such frames looks like a mark, but every frame has strokes that it lacks. These are hard to tell from what
moves behind a mark; reading tells them. In scripts that are not read, other lines still give other characters.
"""

from collections.abc import Sequence
from difflib import SequenceMatcher
from functools import reduce
from itertools import chain, combinations

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.network import DETECTOR, LineDetector
from vidinpaint.detection.text.probability_map import level_lines
from vidinpaint.detection.text.reading import READER, LineReader
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.weights.catalogue import find

EVERY, READ = 24, (4, 24)  # frames from one that is read to the next; how many are read, at least and at most
SIZES = 416, 960  # pixels of the longer side that the detector sees, at least and at most
WIDE = 2  # heights of a line, at least
DIGIT = 0.7  # width of a digit, in heights
OTHER, OTHER_SHARE = 3, 0.4  # characters, and part of the shorter text, by which two differ: fewer may be misread

Reading = list[tuple[str, int]]
"""The letters, in lower case, and the digits in a picture, each with a column that lies within it."""


def frames_to_read(length: int) -> np.ndarray:
    """int (n,), increasing: some of so many frames, with the first and the last one."""
    return np.unique(np.linspace(0, length - 1, np.clip(length // EVERY, *READ)).round().astype(int))


def in_reading_order(lines: Sequence[Box]) -> list[Box]:
    """Row by row, and from the left; the same for boxes that lie a pixel or two off."""

    def top_of_row(line: Box) -> int:
        return min(other.y for other in lines if other.y <= line.y + line.height // 2 < other.y + other.height)

    return sorted(lines, key=lambda line: (top_of_row(line), line.x))


class TextInMask:
    """The lines of text that a mask holds in some frames. Raises WeightsError for a network that is damaged.

    pictures  uint8 (h, w, 3) RGB each, upright, with some background around the mask
    mask      bool (h, w), True = may hold text
    held      part of a line's box that the mask must cover, 0 to 1
    """

    def __init__(self, pictures: Sequence[np.ndarray], mask: np.ndarray, held: float) -> None:
        def counts(line: Box) -> bool:
            return line.width > WIDE * line.height and bool(mask[line.slices].mean() > held)

        detector = LineDetector(find(DETECTOR.method, "", (DETECTOR,)), int(np.clip(max(mask.shape), *SIZES)))
        self._pictures = pictures
        found = (
            [line.box for line in level_lines(detector.lines)(picture) if counts(line.box)] for picture in pictures
        )
        self.lines = [in_reading_order(lines) for lines in found]

    @property
    def box(self) -> Box:
        """Around the lines of all pictures; there must be one."""
        return reduce(Box.union, chain(*self.lines))

    def readings(self) -> list[Reading]:
        """Of each picture with text; none if only one has any, as there is nothing to compare it with."""
        if sum(map(bool, self.lines)) < 2:
            return []
        reader = LineReader(find(READER.method, "", (READER,)))
        return [
            [
                (character.lower(), line.x + column)
                for line in lines
                for character, column, _ in reader.characters(picture[line.slices])
                if character.isalnum()
            ]
            for picture, lines in zip(self._pictures, self.lines)
            if lines
        ]


def changing_digits(readings: Sequence[Reading]) -> list[int]:
    """The columns at which two readings of one length have different digits."""
    return [
        column
        for first, second in combinations(readings, 2)
        if len(first) == len(second)
        for (one, column), (other, _) in zip(first, second)
        if one != other and (one + other).isdigit()
    ]


def rest_of_line(mask: np.ndarray, line: Box, column: int) -> Box:
    """From the digit at a column to the end of its line, as high as a mask bool (h, w) of the line is.

    Later digits change more often, and letters shift with them. Where the mask ends before, it begins there.
    """
    known = bounding_box(mask[line.slices]) or line.within(line)
    left = max(0, min(column, line.x + known.x + known.width) - round(DIGIT * known.height))
    return Box(left, line.y + known.y, line.x + line.width - left, known.height).expanded(1, 1, *mask.shape[::-1])


def words_change(readings: Sequence[Reading]) -> bool:
    """Whether each of two readings has much that the other lacks; a part of a text is not another one."""
    texts = sorted({"".join(character for character, _ in reading) for reading in readings})
    return any(_are_others(*pair) for pair in combinations(texts, 2))


def _are_others(first: str, second: str) -> bool:
    common = sum(block.size for block in SequenceMatcher(None, first, second, autojunk=False).get_matching_blocks())
    shorter = min(len(first), len(second))
    return shorter - common >= max(OTHER, OTHER_SHARE * shorter)
