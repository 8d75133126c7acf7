"""Pictures are read between pixels as by OpenCV, and never outside of their memory."""

import cv2
import numba
import numpy as np
import pytest

from vidinpaint.numerics.lane_warping import cell_at, colour_at, is_known, lanes_from, motion_at, store_from, value_at
from vidinpaint.numerics.simd import LANES, filled, gather


@numba.njit
def _read(field, flow, picture, masks, places, result):  # type: ignore[no-untyped-def]
    for first in range(0, len(places), LANES):
        x, y = gather(places, (0, 0), lanes_from(first, len(places)), 2)
        cell, known = cell_at(x, y, *field.shape), is_known(masks, filled(1, LANES), x, y)
        (dx, dy), (red, green, blue) = motion_at(flow, cell), colour_at(picture, cell)
        for row, values in enumerate((value_at(field, cell), dx, dy, red, green, blue, known * 1.0)):
            store_from(result[row], first, values)


def read(planes: np.ndarray, mask: np.ndarray, places: np.ndarray) -> np.ndarray:
    """Of six planes, amid NaN: that shows in the result even where it is read with a weight of 0."""
    parts = planes[..., 0], planes[..., 1:3], planes[..., 3:]
    amid = (np.stack([each * np.nan, each, each * np.nan])[1] for each in parts)
    result = np.full((8, len(places)), -1, np.float32)
    _read(*amid, np.stack([~mask, mask]), places, result)
    assert (result[7] == -1).all()
    return result[:7]


@pytest.mark.parametrize("shape", [(1, 1), (1, 9), (9, 1), (2, 2), (13, 21)])
def test_they_are_bilinear_and_repeat_the_edge(shape: tuple[int, int]) -> None:
    random = np.random.default_rng(0)
    planes, mask = random.random((*shape, 6), np.float32), random.random(shape) < 0.2
    places = ((2 * random.integers(-16, 8 * np.array(shape[::-1]) + 8, (203, 2)) + 1) / 16).astype(np.float32)
    *expected, masked = (
        cv2.remap(plane, places[None], None, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)[0]
        for plane in (*cv2.split(planes), mask.astype(np.float32))
    )
    inside = ((places >= 0) & (places <= np.array(shape[::-1]) - 1)).all(1)
    np.testing.assert_allclose(read(planes, mask, places), [*expected, inside & (masked == 0)], atol=1e-5)


def test_absurd_positions_are_unknown_and_do_no_harm() -> None:
    places = np.array([[np.nan, 1], [1, np.nan], [np.inf, -np.inf], [-1e30, 1e30]], np.float32)
    result = read(np.ones((4, 4, 6), np.float32), np.zeros((4, 4), bool), places)
    assert (result[:6] == 1).all()
    assert not result[6].any()
