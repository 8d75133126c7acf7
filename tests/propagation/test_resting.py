"""Propagation where nothing moves."""

import numpy as np

from tests.scenes import pan, psnr, texture
from vidinpaint.propagation.resting import propagate_at_rest, resting_places

T, H, W = 16, 80, 120


def passing_masks() -> np.ndarray:
    """bool (T, H, W): a bar that moves on by 6 pixels per frame."""
    masks = np.zeros((T, H, W), bool)
    for t, mask in enumerate(masks):
        mask[20:60, 6 * t : 6 * t + 12] = True
    return masks


def noisy(frames: np.ndarray, grey_levels: float) -> np.ndarray:
    noise = np.random.default_rng(1).normal(0, grey_levels / 255, frames.shape)
    return np.clip(frames + noise, 0, 1).astype(np.float32)


def test_a_resting_scene_is_completed_from_frames_before_and_after() -> None:
    truth, masks = np.stack([texture(H, W)] * T), passing_masks()
    pixels, unknown = np.where(masks[..., None], np.float32(np.nan), noisy(truth, 2)), masks.copy()
    propagate_at_rest(pixels, unknown)
    assert not unknown.any()
    assert psnr(pixels, truth, masks) > 41  # 2 grey levels of noise are 42 dB, the mean of two frames has less


def test_between_two_sources_colours_change_evenly_over_time() -> None:
    pixels = np.repeat(np.linspace(0.50, 0.52, 5, dtype=np.float32), 20 * 20 * 3).reshape(5, 20, 20, 3)
    truth, unknown = pixels.copy(), np.zeros((5, 20, 20), bool)
    unknown[1:4, 10, 10] = True
    pixels[unknown] = 0
    propagate_at_rest(pixels, unknown)
    assert not unknown.any()
    assert np.allclose(pixels, truth, atol=1e-6)


def test_what_no_frame_shows_stays_unknown() -> None:
    pixels, unknown = np.stack([texture(H, W)] * T), np.zeros((T, H, W), bool)
    unknown[:, 30:34, 50:54] = True
    propagate_at_rest(pixels, unknown)
    assert unknown.sum() == T * 16


def test_nothing_is_taken_while_the_camera_moves() -> None:
    for speed in (0.1, 1.0, 8.0):
        pixels, unknown = pan(T, H, W, speed), passing_masks()
        before = unknown.copy()
        propagate_at_rest(pixels, unknown)
        assert (unknown == before).mean() > 0.98, speed


def test_places_beside_something_that_moves_are_not_at_rest() -> None:
    frames, masks = np.stack([texture(H, W)] * T), np.zeros((T, H, W), bool)
    frames[8, 30:50, 40:60] = texture(20, 20, seed=5)
    masks[8, 38:41, 48:51] = True
    resting = resting_places(frames, masks)
    assert not resting[8, 34:46, 44:56].any()
    assert resting[8, :, 80:].all()
    assert resting[7].all()


def test_strictly_what_has_moved_by_a_part_of_a_pixel_is_not_at_rest_but_what_is_noisy_is() -> None:
    def stripes(shift: float) -> np.ndarray:
        return 0.5 + 0.1 * np.sin(np.pi / 2 * (np.arange(20) - shift))[:, None]

    frames, masks = np.stack([texture(H, W)] * T), np.zeros((T, H, W), bool)
    frames[:, 30:50, 40:60] = stripes(0)
    frames[8, 30:50, 40:60] = stripes(0.3)
    frames = noisy(frames, 3)
    assert resting_places(frames, masks)[8].all()
    resting = resting_places(frames, masks, strict=True)
    assert not resting[8, 30:50, 40:60].any()
    assert resting[8, :, 80:].all()
    assert resting[7].all()


def test_a_camera_that_sways_does_not_rest_where_it_passes_its_typical_place() -> None:
    frames = pan(3, H, W, 1.0)[[0, 1, 2, 1] * (T // 4)]
    assert not resting_places(frames, passing_masks()).any()
