"""Integration undoes differences, but for the mean and for what fades."""

import numpy as np
import pytest

from vidinpaint.numerics.gradient_domain import differences, integrated


def test_a_picture_comes_back_from_its_differences() -> None:
    picture = np.random.default_rng(0).random((17, 24), np.float32)
    np.testing.assert_allclose(integrated(*differences(picture), 1e-8), picture - picture.mean(), atol=1e-4)


def test_an_edge_fades_over_the_stated_distance() -> None:
    row = integrated(*differences(np.tile(np.arange(200) >= 100, (4, 1)).astype(np.float32)), 0.01)[0]
    assert row[110] / row[100] == pytest.approx(1 / np.e, abs=0.01)
