"""Vectors in kernels calculate as NumPy does."""

import numba
import numpy as np
import pytest

from vidinpaint.numerics.simd import (
    LANES,
    any_of,
    filled,
    first_of,
    gather,
    lane_numbers,
    load,
    part,
    prefetch,
    root,
    store,
    total,
    where,
    whole,
)  # fmt: skip


@numba.njit
def _calculate(given, results):  # type: ignore[no-untyped-def]
    a, b, n = load(given, (0, 0), LANES), load(given, (1, 0), LANES), lane_numbers()
    prefetch(given, (10**12, 0))
    choice = where((a < b) & ~(n == 2) | (n >= 7), a, 9)
    found = (1 - a) * b / 3 + n, root(abs(a)), max(a, b) - min(0, a), choice, (2 * whole(a) - n + (a > 0)) * 1.0
    for row, values in enumerate(found):
        store(results, (row, 0), values)
    return total(a), total(part(a, 2, 5)), a[3], first_of(n > 4), first_of(n > 9), any_of(n <= 0), any_of(n < 0)


def test_arithmetic() -> None:
    a, b = given = np.random.default_rng(0).normal(0, 3, (2, LANES)).astype(np.float32)
    n, results = np.arange(LANES), np.empty((5, LANES), np.float32)
    assert _calculate(given, results) == pytest.approx((a.sum(), a[2:5].sum(), a[3], 5, LANES, True, False), abs=1e-5)
    expected = [
        (1 - a) * b / 3 + n,
        np.sqrt(abs(a)),
        np.maximum(a, b) - np.minimum(0, a),
        np.where((a < b) & (n != 2) | (n >= 7), a, 9),
        2 * np.trunc(a) - n + (a > 0),
    ]
    np.testing.assert_allclose(results, expected, atol=1e-5)


@numba.njit
def _gather(pixels, mask, items, result):  # type: ignore[no-untyped-def]
    chosen = load(items, (0,), LANES)
    for channel, values in enumerate(gather(pixels, (1, 0), chosen, 3)):
        store(result, (channel, 0), values * gather(mask, (1,), chosen, 1)[0])


@pytest.mark.parametrize("items", [range(3, 11), [3, 4, 5, 5, 7, 8, 9, 10], [9, 0, 7, 7, 2, 11, 1, 4]])
def test_items_are_gathered_whether_they_follow_each_other_or_not(items: list[int]) -> None:
    pixels, mask = np.arange(39, dtype=np.float32).reshape(13, 3), np.arange(13) % 4 > 0
    result = np.empty((3, LANES), np.float32)
    _gather(pixels, mask, np.array(items, np.int32), result)
    assert np.array_equal(result, (pixels.T * mask)[:, 1:][:, items])


@numba.njit
def _three_ones(values):  # type: ignore[no-untyped-def]
    store(values, (1,), filled(1.0, 3))


def test_three_lanes_are_stored_and_no_fourth() -> None:
    values = np.full(6, 7, np.float32)
    _three_ones(values)
    assert values.tolist() == [7, 1, 1, 1, 7, 7]


@pytest.mark.parametrize("values", [np.zeros(6), np.zeros(12, np.float32)[::2], np.frombuffer(bytes(24), np.float32)])
def test_arrays_of_another_type_with_gaps_or_read_only_are_refused(values: np.ndarray) -> None:
    with pytest.raises(numba.TypingError, match="expected"):
        _three_ones(values)
