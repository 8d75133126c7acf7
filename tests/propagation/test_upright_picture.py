"""Shadows are looked for in the upright picture without its bars, and what is found goes back to its place."""

import numpy as np

from vidinpaint.core.orientation import Turn
from vidinpaint.core.window import Box
from vidinpaint.propagation.shadows.upright_picture import UprightPicture


def test_there_and_back() -> None:
    frames = np.arange(2 * 6 * 8).reshape(2, 6, 8)
    picture = UprightPicture.of(80, 60, Box(0, 8, 80, 44), Turn(1), 8)
    assert picture.height == 8
    assert np.array_equal(picture.seen(frames), np.rot90(frames[:, 1:5], 1, (1, 2)))  # rows 0 and 5 hold some bar
    back = picture.stored(picture.seen(frames), -1)
    assert np.array_equal(back[:, 1:5], frames[:, 1:5])
    assert (back[:, [0, 5]] == -1).all()
