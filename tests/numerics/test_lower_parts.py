"""Every object of a mask stands on ground of its own, and specks stand on none."""

import numpy as np

from vidinpaint.numerics.lower_parts import HALF, QUARTER, lower_parts


def test_each_object_has_its_own_lowest_quarter() -> None:
    mask = np.zeros((200, 200), bool)
    mask[20:61, 20:60] = mask[110:191, 120:180] = True
    low = lower_parts(mask, QUARTER)
    assert np.flatnonzero(low[:100, 40])[0] == 50
    assert np.flatnonzero(low[100:, 150])[0] == 70


def test_a_speck_changes_nothing_and_a_rail_does_not_divide_an_object() -> None:
    mask = np.zeros((200, 200), bool)
    mask[20:101, 20:60] = True
    alone = lower_parts(mask, HALF)
    mask[190:194, 40:44], mask[50:55] = True, False
    assert np.array_equal(lower_parts(mask, HALF), alone)
    assert np.flatnonzero(alone.any(1))[0] == 60


def test_an_empty_mask_has_none() -> None:
    assert not lower_parts(np.zeros((20, 30), bool), HALF).any()
