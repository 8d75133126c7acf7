"""`tight_boxes` holds every pixel once, in little more than the area that is needed."""

import cv2
import numpy as np
from hypothesis import given
from hypothesis import strategies as st

from vidinpaint.core.window import Box
from vidinpaint.numerics.tight_boxes import tight_boxes


@given(st.lists(st.tuples(*[st.integers(0, 299)] * 4), max_size=4), st.integers(1, 300), st.integers(0, 8))
def test_every_pixel_is_in_one_box(lines: list[tuple[int, ...]], height: int, margin: int) -> None:
    drawn, count = np.zeros((height, 300), np.uint8), np.zeros((height, 300), int)
    for line in lines:
        cv2.line(drawn, line[:2], line[2:], 1)
    for box in tight_boxes(drawn > 0, margin):
        count[box.slices] += 1
    assert count.max() <= 1
    assert count[drawn > 0].all()


def test_two_distant_words_get_a_box_each() -> None:
    mask, words = np.zeros((300, 600), bool), [Box(10, 20, 200, 40), Box(380, 200, 210, 44)]
    for word in words:
        mask[word.slices] = True
    assert tight_boxes(mask, 4) == words


def test_a_slanted_word_is_cut() -> None:
    mask = cv2.line(np.zeros((400, 600), np.uint8), (30, 370), (570, 30), 1, 50) > 0
    assert sum(box.area for box in tight_boxes(mask, 4)) < 2.5 * mask.sum() < mask.size / 2


def test_letters_of_a_word_stay_together() -> None:
    mask = cv2.putText(np.zeros((80, 300), np.uint8), "CHANNEL", (10, 60), cv2.FONT_HERSHEY_SIMPLEX, 1.5, 1, 4) > 0
    assert len(tight_boxes(mask, 4)) == 1
