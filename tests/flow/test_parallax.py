"""The background's small differences from its plane go on under a mask; what moves by itself does not."""

import numpy as np

from vidinpaint.flow.parallax import with_parallax

H, W = 120, 200
NEAR = np.zeros((1, H, W), bool)
NEAR[:, 35:85, 75:125] = True


def pan(speed: float) -> np.ndarray:
    return np.tile(np.array([speed, 0], np.float32), (1, H, W, 1))


def test_what_is_nearer_moves_faster_under_the_mask_too() -> None:
    true = pan(2)
    true[:, :, 30:170, 0] += 0.5
    estimated = np.where(NEAR[..., None], np.float32(9), true)
    estimated[:, 85:100, 70:130] = 0  # the shadow of an object that the camera follows
    assert np.abs(with_parallax(pan(2), estimated, NEAR) - true)[NEAR].max() < 0.1


def test_a_camera_at_rest_has_none() -> None:
    noise = np.random.default_rng(0).normal(0, 0.2, (1, H, W, 2)).astype(np.float32)
    assert not with_parallax(pan(0), noise, NEAR).any()


def test_a_single_frame_has_no_pairs() -> None:
    assert with_parallax(pan(2)[:0], pan(2)[:0], NEAR[:0]).shape == (0, H, W, 2)
