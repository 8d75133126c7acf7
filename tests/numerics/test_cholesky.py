"""Symmetric equations are solved as NumPy solves them, whichever zeros are skipped."""

import numpy as np
import pytest

from vidinpaint.numerics.cholesky import solve_symmetric


@pytest.mark.parametrize(("size", "share"), [(1, 1.0), (8, 1.0), (60, 0.05), (60, 0.0)])
def test_the_solution_is_that_of_numpy(size: int, share: float) -> None:
    random = np.random.default_rng(0)
    links = np.tril(random.random((size, size)) * (random.random((size, size)) < share), -1)
    matrix = np.diag(0.1 + (links + links.T).sum(0)) - links - links.T
    values = random.normal(size=(3, size))
    expected = np.linalg.solve(matrix, values.T).T
    solve_symmetric(np.tril(matrix), values)
    np.testing.assert_allclose(values, expected, atol=1e-9)
