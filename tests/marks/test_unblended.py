"""`Unblended` gives back in any box what its parts were made of."""

import numpy as np
import pytest

from vidinpaint.core.window import Box
from vidinpaint.marks.unblended import Part, Unblended

RANDOM = np.random.default_rng(0)
PIXELS, DEVIATION = RANDOM.random((40, 60, 3), np.float32), RANDOM.random((40, 60), np.float32)
OWNER = RANDOM.integers(0, 3, (40, 60))
BOXES = Box(5, 4, 30, 20), Box(25, 10, 30, 28)


@pytest.mark.parametrize("box", [Box(0, 0, 60, 40), BOXES[0], Box(20, 15, 9, 20), Box(0, 30, 10, 10)])
def test_parts_with_overlapping_boxes(box: Box) -> None:
    parts, told = [], np.zeros((40, 60), bool)
    for number, own in enumerate(BOXES):
        parts.append(Part.of(own, OWNER[own.slices] == number, PIXELS[own.slices], DEVIATION[own.slices]))
        told[own.slices] |= parts[-1].where
    unblended, drawn, mask = Unblended([[], parts], 0.5), np.zeros_like(PIXELS[box.slices]), OWNER[box.slices] > 0
    unblended.draw(0, box, drawn)
    assert not drawn.any()
    unblended.draw(1, box, drawn)
    np.testing.assert_array_equal(drawn, (PIXELS * told[..., None])[box.slices])
    expected = np.where(told[box.slices], DEVIATION[box.slices], np.where(mask, np.inf, 0))
    np.testing.assert_array_equal(unblended.deviation(1, box, mask), expected)
