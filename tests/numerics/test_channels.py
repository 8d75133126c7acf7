"""The quick mean and extremes of the three channels are those of NumPy."""

import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean, channel_min

COLOURS = np.random.default_rng(0).random((5, 7, 3), np.float32)


def test_they_are_those_of_numpy() -> None:
    assert np.array_equal(channel_max(COLOURS), COLOURS.max(-1))
    assert np.array_equal(channel_min(COLOURS), COLOURS.min(-1))
    assert np.allclose(channel_mean(COLOURS), COLOURS.mean(-1), atol=1e-6)
