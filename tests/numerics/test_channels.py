"""The quick mean and extremes of the three channels are those of NumPy."""

import numpy as np

from vidinpaint.numerics.channels import (
    channel_max,
    channel_mean,
    channel_min,
    per_channel,
    pixels_in,
    pixels_where,
    put_pixels,
)

COLOURS = np.random.default_rng(0).random((5, 7, 3), np.float32)


def test_they_are_those_of_numpy() -> None:
    assert np.array_equal(channel_max(COLOURS), COLOURS.max(-1))
    assert np.array_equal(channel_min(COLOURS), COLOURS.min(-1))
    assert np.allclose(channel_mean(COLOURS), COLOURS.mean(-1), atol=1e-6)


def test_pixels_are_chosen_and_weighted_as_by_numpy_also_of_views() -> None:
    one, other = np.random.default_rng(0).random((2, 4, 9, 8, 3), np.float32)[:, ::-1, 2:7, 1::2]
    before = other.copy()
    for mask in (one[..., 0] > 0.5, np.broadcast_to(one[0, 0, :, 0] > 0.5, one.shape[:3])):
        np.testing.assert_array_equal(pixels_where(mask, one, other), np.where(mask[..., None], one, other))
    np.testing.assert_array_equal(other, before)
    np.testing.assert_array_equal(per_channel(one[..., 1]) * other, one[..., 1:2] * other)


def test_pixels_are_put_into_a_view_from_values_of_another_type() -> None:
    picture, mask, values = np.zeros((5, 6, 3), np.float32), np.eye(4, dtype=bool), np.arange(12.0).reshape(4, 3)
    put_pixels(picture[1:, 2:], np.flatnonzero(mask), values)
    assert np.array_equal(picture[1:, 2:][mask], values)
    assert np.array_equal(pixels_in(picture[1:, 2:], mask), values)
    assert picture.sum() == values.sum()
