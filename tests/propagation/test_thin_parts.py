"""Thin parts of masks: told by other frames, or by what is beside them, as known pixels close by say."""

import cv2
import numpy as np

from tests.propagation.test_propagate import uniform_flow
from tests.scenes import box_masks, pan, texture
from vidinpaint.propagation.propagate import propagate
from vidinpaint.propagation.thin_parts import thin_parts, weigh_thin_parts

T, H, W = 8, 120, 160


def letters(frames: int) -> np.ndarray:
    """bool (T, H, W): a short word with strokes of 3 pixels."""
    word = np.zeros((H, W), np.uint8)
    cv2.putText(word, "Anna", (30, 75), cv2.FONT_HERSHEY_SIMPLEX, 1.3, (1,), 3)
    return np.repeat(word[None] > 0, frames, 0)


def smooth_picture() -> np.ndarray:
    return cv2.GaussianBlur(texture(H, W), (0, 0), 8)


def test_letters_are_thin_and_a_box_beside_them_is_not() -> None:
    word, box = letters(2), box_masks(2, H, W, (5, 5, 60, 30))
    assert np.array_equal(thin_parts(word | box, 360), word)


def test_pixels_from_matching_places_stay_and_others_become_smooth() -> None:
    truth = np.stack([smooth_picture()] * T)
    masks = letters(T)
    wrong = np.where(masks[..., None], 1 - truth, truth).astype(np.float32)
    for mismatch in (0.0, 0.2):
        pixels = wrong.copy()
        smooth = weigh_thin_parts(pixels, masks, np.where(masks, np.float32(mismatch), np.float32(np.nan)))
        assert np.array_equal(smooth, masks & bool(mismatch))
        assert np.array_equal(pixels[~masks], wrong[~masks])
        expected = truth if mismatch else wrong
        assert np.abs(pixels - expected)[masks].mean() < 0.02


def test_surroundings_match_where_the_flow_is_right_and_differ_where_it_is_wrong() -> None:
    truth, masks = pan(T, H, W, 4.0), letters(T)
    masks[:2] = False
    measured = []
    for speed in (-4.0, 1.0):
        pixels, unknown = np.where(masks[..., None], np.float32(np.nan), truth), masks.copy()
        mismatch = np.where(masks, np.float32(np.inf), np.float32(np.nan))
        propagate(pixels, unknown, uniform_flow(T, H, W, speed), mismatch=mismatch)
        assert np.isnan(mismatch[~masks]).all()
        measured.append(float(np.median(mismatch[masks & np.isfinite(mismatch)])))
    right, wrong = measured
    assert right < 0.002
    assert wrong > 10 * right


def test_a_few_tested_pixels_that_happen_to_be_right_say_little() -> None:
    masks = box_masks(1, H, W, (40, 40, 60, 14))
    frames = texture(H, W)[None].copy()
    frames[0, :, :56] = 0.5  # smooth, where only the end of the mask's shifted copy is seen from the upper rows
    mismatch = np.where(masks, np.float32(2e-3), np.float32(np.nan))
    brighter = frames + masks[..., None]
    for pixels in (frames, brighter):
        weigh_thin_parts(pixels, masks, mismatch)
    weight = (brighter - frames)[..., 0]
    assert weight.max() > 0.5
    assert np.abs(np.diff(weight[0, 40:54, 40:100], axis=0)).max() < 0.5
