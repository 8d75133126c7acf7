import numpy as np
import pytest

from tests.marks.scene import blended, mark, moving, still
from vidinpaint.marks.animation import is_animated
from vidinpaint.marks.template import Template
from vidinpaint.numerics.morphology import dilate


@pytest.mark.parametrize("background", [moving(), still()], ids=["moving", "still"])
@pytest.mark.parametrize("shift", [0, 2])
def test_a_mark_that_wobbles_is_animated(background: np.ndarray, shift: int) -> None:
    one = mark(0.7)
    frames = blended(background, one)
    frames[::2] = blended(background[::2], Template(np.roll(one.alpha, shift, 0), np.ones_like(one.colour), one.alpha))
    assert is_animated(frames, one.alpha, dilate(one.alpha > 0, 2)) == bool(shift)


def test_an_edge_that_moves_under_a_mark_alone_is_no_animation() -> None:
    one, background = mark(0.5), np.full_like(still(), 0.9)
    background[:, :4] = 0.1
    background[::2, one.alpha > 0.4] = 0.1
    assert not is_animated(blended(background, one), one.alpha, dilate(one.alpha > 0, 2))
