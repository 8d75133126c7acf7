"""The quick median is that of NumPy, to the last digit."""

import numpy as np
import pytest

from vidinpaint.numerics.median import median


@pytest.mark.parametrize("shape", [(1,), (2,), (7, 3), (10, 3), (6, 2, 3), (7, 9, 21), (1, 2, 3), (1000,)])
@pytest.mark.parametrize("kind", [np.float32, np.float64])
def test_it_is_the_median_of_numpy(shape: tuple[int, ...], kind: type) -> None:
    values = np.random.default_rng(0).standard_normal(shape).astype(kind)
    given = values.copy()
    found = median(values)
    assert np.array_equal(found, np.median(values, axis=0))
    assert found.dtype == kind
    assert np.array_equal(values, given)
