"""The background's plane does not go with a large thing that passes; it does go with a camera that swings."""

import numpy as np
import pytest

from tests.scenes import box_masks
from vidinpaint.flow.completion import background_planes
from vidinpaint.flow.planar import fit_planar, planar_fields

PAIRS, H, W, DRIFT = 12, 120, 160, 0.4
NEAR = box_masks(PAIRS, H, W, (60, 50, 40, 30))


def with_bus(rows: list[int]) -> np.ndarray:
    """The flow of a camera that drifts; from the fourth pair on, something fast covers so many rows."""
    flow = np.full((PAIRS, H, W, 2), DRIFT, np.float32)
    for field, covered in zip(flow[3:], rows):
        field[:covered, :, 0] = 9
    return flow


def speeds(planes: np.ndarray) -> np.ndarray:
    return planar_fields(planes, H, W)[:, 65, 80, 0]


@pytest.mark.parametrize("rows", [[88], [88, 88, H, 88]])
def test_the_ground_goes_on_while_a_bus_passes(rows: list[int]) -> None:
    flow = with_bus(rows)
    assert speeds(fit_planar(flow, ~NEAR))[3] > 5
    np.testing.assert_allclose(speeds(background_planes(flow, NEAR)), DRIFT, atol=0.01)


def test_a_swing_of_the_camera_stays() -> None:
    np.testing.assert_allclose(speeds(background_planes(with_bus([H] * 3), NEAR))[3:6], 9, atol=0.01)


def test_a_camera_that_is_fast_anyway_is_left_alone() -> None:
    flow = with_bus([88]) + np.float32(4)
    np.testing.assert_array_equal(background_planes(flow, NEAR), fit_planar(flow, ~NEAR))
