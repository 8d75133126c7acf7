"""`solve_symmetric`: linear equations with a positive definite matrix, by Cholesky's decomposition.

Zeros at the start of a row stay zeros, and are skipped (Jennings 1966, A Compact Storage Scheme for the Solution of
Symmetric Linear Simultaneous Equations): the equations of a grid take a fraction of the time that a library needs.
"""

import numpy as np

from vidinpaint.numerics.kernels import vector_inner, vector_kernel

TINY = 1e-12  # what rounding may leave of the diagonal, at least


@vector_kernel
def solve_symmetric(lower, values):  # type: ignore[no-untyped-def]
    """Replace right-hand sides float64 (K, N) by the solutions; for Python and for kernels.

    lower  float64 (N, N): the matrix, of which the lower triangle is read, and overwritten
    """
    for a in range(len(lower)):
        row, first = lower[a], 0
        while first < a and row[first] == 0:
            first += 1
        for b in range(first, a + 1):
            total = row[b] - dot(row[first:b], lower[b, first:b])
            row[b] = np.sqrt(max(total, TINY)) if a == b else total / lower[b, b]
        for k in range(len(values)):
            values[k, a] = (values[k, a] - dot(row[first:a], values[k, first:a])) / row[a]
    for a in range(len(lower) - 1, -1, -1):
        for k in range(len(values)):
            solution = values[k, a] = values[k, a] / lower[a, a]
            for b in range(a):
                values[k, b] -= lower[a, b] * solution


@vector_inner
def dot(one, other):  # type: ignore[no-untyped-def]
    """The sum of the products of two vectors float64 (N,); for kernels, in which that of NumPy needs SciPy."""
    total = 0.0
    for k in range(len(one)):
        total += one[k] * other[k]
    return total
