"""A drawn figure, of which the detector takes a part for a sign, is no text; a short word is."""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.search import _is_figure


def is_figure(read: Box, masked: Box, is_round: bool) -> bool:
    shape = cv2.getStructuringElement(cv2.MORPH_ELLIPSE if is_round else cv2.MORPH_RECT, (masked.width, masked.height))
    line = Detection("text", 0, 10, masked, shape.astype(np.bool_), 1.0)
    return _is_figure(line, Track(read, 5, 5, 0.95, -1, 10, (5,)))


def test_what_goes_on_beyond_a_short_line_is_a_figure_unless_it_is_a_box() -> None:
    assert is_figure(Box(100, 100, 70, 60), Box(80, 80, 120, 100), is_round=True)
    assert not is_figure(Box(100, 100, 70, 60), Box(80, 80, 120, 100), is_round=False)


def test_words_that_keep_to_their_place_and_long_lines_are_none() -> None:
    assert not is_figure(Box(100, 100, 70, 60), Box(96, 98, 78, 64), is_round=True)
    assert not is_figure(Box(100, 100, 300, 30), Box(80, 80, 340, 70), is_round=True)
