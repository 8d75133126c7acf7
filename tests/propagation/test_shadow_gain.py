"""Soft shadows: their gain is found from frame to frame, and they are brightened where inpainting misses the ground."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan, psnr, texture
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.shadows.gain import shadow_gain
from vidinpaint.propagation.shadows.lifting import lifted_share

T, H, W, REACH = 16, 120, 200, 40
GROUND = pan(T, H, W, 0.0) * np.float32(0.7) + np.float32(0.2)
AT_REST = np.zeros((T - 1, H, W, 2), np.float32)
Y, X = np.mgrid[:H, :W]


def ellipses(x: int, y: int, widths: list[int], height: int) -> np.ndarray:
    return np.stack([np.hypot((X - x - 5 * t) / width, (Y - y) / height) < 1 for t, width in enumerate(widths)])


def soft(shadows: np.ndarray, gain: tuple[float, float, float]) -> np.ndarray:
    blurred = np.stack([cv2.GaussianBlur(shadow.astype(np.float32), (0, 0), 2.5) for shadow in shadows])
    return 1 - blurred[..., None] * (1 - np.array(gain, np.float32))


WIDTHS = [8 + 4 * (t % 3) for t in range(T)]
MASKS = ellipses(40, 50, WIDTHS, 16)
STEADY, OUTLINE = ellipses(50, 72, [20] * T, 9), ellipses(52, 62, WIDTHS, 16)


@pytest.mark.parametrize("shadows", [STEADY, OUTLINE], ids=["steady", "outline"])
def test_the_gain_of_each_colour_is_found(shadows: np.ndarray) -> None:
    true = soft(shadows, (0.55, 0.6, 0.7))
    found, inside = shadow_gain(GROUND * true, MASKS, AT_REST, REACH), shadows & ~dilate(MASKS, 3)
    assert found is not None
    assert np.abs(found - true)[inside].mean(0).max() < 0.06
    assert found[~dilate(shadows | MASKS, 16)].min() > 0.99


def test_a_darker_speck_does_not_take_the_place_of_the_shadow() -> None:
    true, speck = soft(STEADY, (0.75, 0.75, 0.75)), soft(ellipses(55, 30, [5] * T, 5), (0.5, 0.5, 0.5))
    found = shadow_gain(GROUND * true * speck, MASKS, AT_REST, REACH)
    assert found is not None
    assert np.abs(found - true)[STEADY & ~dilate(MASKS, 3)].mean() < 0.06


@pytest.mark.parametrize("why", ["no shadow", "too dark", "it jumps", "it is the ground's", "no masks", "no ground"])
def test_there_is_no_gain(why: str) -> None:
    jumping = np.stack([np.roll(shadow, 14 * (t * t % 5 - 2), (0, 1)) for t, shadow in enumerate(STEADY)])
    shadows = {"too dark": STEADY, "it jumps": jumping, "it is the ground's": STEADY[[8] * T]}.get(
        why, ~np.ones_like(MASKS)
    )
    masks = {"no masks": np.zeros_like(MASKS), "no ground": np.ones_like(MASKS)}.get(why, MASKS)
    gain = 0.15 if why == "too dark" else 0.6
    assert shadow_gain(GROUND * soft(shadows, (gain, gain, gain)), masks, AT_REST, REACH) is None


@pytest.mark.parametrize("haze", [0.0, 0.6])
def test_a_soft_shadow_around_a_black_one_is_no_gain(haze: float) -> None:
    """As under a car: that is found by comparing frames, and inpainted."""
    masks = ellipses(40, 50, [14] * T, 16)
    frames = GROUND * soft(STEADY, (0.6, 0.6, 0.6))
    frames[:, :4] = 0
    assert shadow_gain(frames + np.float32(haze), masks, AT_REST, REACH) is not None
    frames[dilate(masks, 2)] *= 0.1
    assert shadow_gain(frames + np.float32(haze), masks, AT_REST, REACH) is None


def test_inpainted_pixels_are_kept_where_they_show_the_ground() -> None:
    truth, ground, objects = GROUND[0], np.ones((H, W), bool), np.zeros((H, W), bool)
    inpainted = truth.copy()
    inpainted[:, 100:] = 1 - texture(H, 100, seed=5)
    share = lifted_share(truth * np.float32(0.97), inpainted, np.full((H, W), 0.6, np.float32), ground, objects, 1.0)
    assert not share[..., :80].any()
    assert share[..., 120:].min() > 0.99


def test_the_ring_that_a_soft_gain_leaves_of_a_sharp_shadow_does_not_replace_them() -> None:
    truth, ground, shadow = GROUND[0], np.ones((H, W), bool), np.ones((H, W), np.float32)
    shadow[30:50, 60:90] = 0.5
    gain = cv2.GaussianBlur(shadow, (0, 0), 1.5)
    assert not lifted_share(truth * (shadow / gain)[..., None], truth, gain, ground, ~ground, 1.0).any()


@pytest.mark.slow
def test_what_only_the_shadow_has_seen_stays() -> None:
    """Specks that are there for one frame each: no other frame shows them."""
    truth = pan(T, H, W, 1.0) * np.float32(0.6) + np.float32(0.2)
    specks = dilate(np.random.default_rng(0).random((T, H, W)) < 0.006, 2) & dilate(STEADY, 4)
    truth[specks] = 0.95
    given = np.where(MASKS[..., None], (1, 0, 0), truth * soft(STEADY, (0.6, 0.6, 0.6)))
    result = vidinpaint.inpaint(np.rint(255 * given).astype(np.uint8), MASKS, shadows=True) / 255
    inside = STEADY & ~dilate(MASKS, 3)
    assert psnr(result, truth, inside & specks) > psnr(given, truth, inside & specks) + 6
    assert psnr(result, truth, inside) > psnr(given, truth, inside) + 6


@pytest.mark.slow
def test_a_part_that_tracking_has_missed_is_not_taken_for_ground_in_the_shadow() -> None:
    truth = pan(T, H, W, 1.0) * np.float32(0.6) + np.float32(0.2)
    masks, foot = ellipses(40, 50, [14] * T, 16), ellipses(42, 67, [3] * T, 5)
    given = np.where((masks | foot)[..., None], (1, 0, 0), truth * soft(STEADY, (0.6, 0.6, 0.6)))
    result = vidinpaint.inpaint(np.rint(255 * given).astype(np.uint8), masks, settings=["mask_fit.tracked=true"]) / 255
    assert psnr(result, truth, foot & ~masks) > 25


def test_a_shot_of_one_frame_has_nothing_to_compare() -> None:
    frame = np.rint(255 * GROUND[:1]).astype(np.uint8)
    result = vidinpaint.inpaint(frame, MASKS[:1], shadows=True, config="preview")
    np.testing.assert_array_equal(result[~MASKS[:1]], frame[~MASKS[:1]])
