"""`lingering` on a picture that trembles a little, with a plate that leaves later than was found."""

import numpy as np
import pytest

from tests.detection.marks.test_find import HEIGHT, WIDTH, footage, texture
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.marks.lingering import LONGEST, lingering

BOX = Box(40, 30, 30, 20)


@pytest.mark.parametrize("longer", [0, 3])
def test_a_part_that_leaves_last_belongs_to_the_mark(longer: int) -> None:
    frames = np.repeat(texture(HEIGHT, WIDTH)[None], 48, axis=0)
    frames[10 - longer : 30 + longer, 32:46, 42:56] = 250
    mark = Detection("mark", 10, 30, BOX, np.ones((20, 30), bool), 1.0)
    found = lingering(footage(frames), mark)
    assert [(one.start, one.stop) for one in found] == ([(7, 10), (30, 33)] if longer else [])
    assert all(one.box == Box(37, 27, 36, 26) for one in found)  # an icon may move as it leaves


def test_a_cut_ends_a_mark() -> None:
    frames = np.repeat(texture(HEIGHT, WIDTH)[None], 48, axis=0)
    frames[30:, 32:46, 42:56] = 250
    mark = Detection("mark", 10, 30, BOX, np.ones((20, 30), bool), 1.0)
    assert lingering(footage(frames, ((0, 30), (30, 30 + LONGEST), (30 + LONGEST, 48))), mark) == []
