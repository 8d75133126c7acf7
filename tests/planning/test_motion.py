"""The rough speed of the camera."""

import cv2
import numpy as np
import pytest

from tests.scenes import pan, texture
from vidinpaint.planning.motion import shift


def grey(frame: np.ndarray) -> np.ndarray:
    return (frame.mean(-1) * 255).astype(np.uint8)


@pytest.mark.parametrize(("dx", "dy"), [(0.0, 0.0), (1.5, 0.0), (4.0, -3.0), (12.0, 5.0)])
def test_a_pan_is_measured(dx: float, dy: float) -> None:
    one, other = pan(2, 72, 128, dx, dy)
    assert shift(grey(one), grey(other)) == pytest.approx(np.hypot(dx, dy) / 72, abs=0.6 / 72)


def test_a_swing_is_measured_on_the_blurred_ground_behind_what_it_follows() -> None:
    ground = cv2.GaussianBlur(grey(texture(72, 160, 1)), (0, 0), 4)
    one, other = (cv2.normalize(ground, None, 0, 255, cv2.NORM_MINMAX)[:, x : x + 128].copy() for x in (0, 32))
    one[40:52, 60:68] = other[40:52, 60:68] = np.random.default_rng(0).integers(0, 255, (12, 8))
    assert shift(one, other) == pytest.approx(32 / 72, abs=2 / 72)


def test_light_that_flickers_or_fades_on_a_gradient_is_no_swing() -> None:
    wall = np.rint(np.linspace(100, 160, 128) + grey(texture(72, 128, 1)) / 32).astype(np.uint8)
    assert shift(wall, wall + 8) < 1 / 72


def test_nothing_in_common_is_no_motion() -> None:
    assert shift(grey(texture(72, 128, 1)), np.zeros((72, 128), np.uint8)) == 0.0
    assert shift(np.zeros((72, 128), np.uint8), np.zeros((72, 128), np.uint8)) == 0.0
    assert shift(np.zeros((2, 3), np.uint8), np.zeros((2, 3), np.uint8)) == 0.0
