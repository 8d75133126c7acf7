"""Affine maps agree with each other, whether they act on points, on pictures or as flow."""

import numpy as np

from vidinpaint.numerics.affine import displacements, from_blocks, mapped, seen_through, translation, values_at

AFFINE = np.array([[0.8, 0.1, 3], [-0.05, 0.7, 20], [0, 0, 1]])
SHAPE = (180, 240)  # more points than OpenCV samples in one row
PLACES = np.dstack(np.indices(SHAPE, np.float32)[::-1])


def test_flow_picture_and_values_lead_where_points_go() -> None:
    expected = mapped(AFFINE, PLACES)
    for found in (
        PLACES + displacements(AFFINE, SHAPE),
        seen_through(AFFINE, PLACES, SHAPE),
        values_at(PLACES, expected),
    ):
        assert np.abs(found - expected).max() < 0.05


def test_a_mask_is_empty_beyond_its_edge() -> None:
    mask = np.ones((2, 2), bool)
    assert seen_through(translation(1, 0), mask, (1, 2)).tolist() == [[True, False]]
    assert values_at(mask, np.array([(1, 1), (-1, 0)])).tolist() == [True, False]


def test_a_block_lies_amid_its_pixels() -> None:
    assert mapped(from_blocks(4), np.array([0, 1])).tolist() == [1.5, 5.5]
