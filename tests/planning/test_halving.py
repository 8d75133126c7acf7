"""Windows that are halved for want of memory."""

from fractions import Fraction

import numpy as np
import pytest

from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.planning.halving import can_be_halved, with_halves

CROPS = (Box(0, 0, 32, 32),)
PLAN = Plan(
    np.arange(400), Fraction(1, 25), ((0, 400),),
    (Window(0, 0, 0, 120, 0, 136, CROPS), Window(1, 0, 120, 241, 104, 243, CROPS, 2), Window(2, 0, 300, 400, 300, 400)),
    copied=((241, 300),),
)  # fmt: skip


def test_halves_keep_crops_and_blocks_and_the_others_only_change_their_numbers() -> None:
    assert with_halves(PLAN, {1}).windows == (
        PLAN.windows[0],
        Window(1, 0, 120, 180, 112, 188, CROPS, 2),
        Window(2, 0, 180, 241, 172, 243, CROPS, 2),
        Window(3, 0, 300, 400, 300, 400),
    )


def test_without_masks_no_context_is_read() -> None:
    assert with_halves(PLAN, {2}).windows[2:] == (Window(2, 0, 300, 350, 300, 350), Window(3, 0, 350, 400, 350, 400))


@pytest.mark.parametrize(("frames", "expected"), [(1, False), (8, False), (9, True)])
def test_short_windows_are_not_halved(frames: int, expected: bool) -> None:
    assert can_be_halved(Window(0, 0, 0, frames, 0, frames)) == expected
