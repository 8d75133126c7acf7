"""Masks are dilated by pixels, or by as much as their size asks for."""

import numpy as np

from vidinpaint.masks.growing import AUTO, grown


def test_large_parts_grow_more() -> None:
    masks = np.zeros((2, 90, 90), bool)
    masks[0, 30:60, 30:60] = True
    masks[1, 40:46, 40:46] = True
    wide, narrow = ((mask.any(0).sum() - before) / 2 for mask, before in zip(grown(masks, AUTO), (30, 6)))
    assert (wide, narrow) == (5, 2)
    np.testing.assert_array_equal(grown(masks, 5)[0], grown(masks, AUTO)[0])


def test_nothing_stays_nothing() -> None:
    assert not grown(np.zeros((2, 9, 9), bool), AUTO).any()
