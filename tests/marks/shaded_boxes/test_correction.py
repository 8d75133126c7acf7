"""Where a box corrects what was inpainted, it gives its colours but not the coloured noise of compression."""

import numpy as np
import pytest

from vidinpaint.marks.shaded_boxes.correction import corrected

GREY, GAIN = np.full((30, 60, 3), 0.3, np.float32), np.full((30, 60), 0.4, np.float32)


@pytest.mark.parametrize(
    ("behind", "result"),
    [((0.62, 0.6, 0.58), (0.6, 0.6, 0.6)), ((0.9, 0.5, 0.1), (0.9, 0.5, 0.1))],
    ids=["a faint tint", "a colour"],
)
def test_chroma_is_taken_only_above_the_noise(behind: tuple, result: tuple) -> None:
    picture, _ = corrected(GREY, np.full_like(GREY, behind), GAIN, GAIN > 0, lambda image, _: image)
    np.testing.assert_allclose(picture, np.full_like(GREY, result), atol=0.01)
