"""The background's small differences from its plane go on under a mask; what moves by itself does not."""

import numpy as np

from vidinpaint.flow.parallax import add_parallax

H, W = 120, 200
NEAR = np.zeros((H, W), bool)
NEAR[35:85, 75:125] = True


def pan(speed: float) -> np.ndarray:
    return np.tile(np.array([speed, 0], np.float32), (H, W, 1))


def with_parallax(plane: np.ndarray, flow: np.ndarray, near: np.ndarray) -> np.ndarray:
    add_parallax(plane, flow, near)
    return plane


def test_what_is_nearer_moves_faster_under_the_mask_too() -> None:
    true = pan(2)
    true[:, 30:170, 0] += 0.5
    estimated = np.where(NEAR[..., None], np.float32(9), true)
    estimated[85:100, 70:130] = 0  # the shadow of an object that the camera follows
    assert np.abs(with_parallax(pan(2), estimated, NEAR) - true)[NEAR].max() < 0.1


def test_a_camera_at_rest_has_none() -> None:
    noise = np.random.default_rng(0).normal(0, 0.2, (H, W, 2)).astype(np.float32)
    assert not with_parallax(pan(0), noise, NEAR).any()
