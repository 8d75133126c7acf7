"""Specks in what was not found become unknown; given pixels and larger parts stay."""

import numpy as np

from tests.scenes import box_masks
from vidinpaint.propagation.full_size_luma import NO_LUMA
from vidinpaint.propagation.specks import drop_specks


def test_only_propagated_specks_go_and_their_luma_with_them() -> None:
    masks = box_masks(1, 30, 30, (5, 5, 20, 20))
    masks[0, 20, 20] = False
    expected = masks & ~box_masks(1, 30, 30, (8, 8, 4, 4))
    speck = box_masks(1, 30, 30, (16, 10, 1, 2))
    unknown, luma = expected & ~speck, np.ones((1, 60, 60), np.int16)
    drop_specks(masks, unknown, luma)
    assert np.array_equal(unknown, expected)
    assert np.array_equal(luma == NO_LUMA, speck.repeat(2, 1).repeat(2, 2))
