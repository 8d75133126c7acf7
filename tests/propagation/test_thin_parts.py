"""Thin parts of masks, and what whole runs put under subtitles."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, texture
from vidinpaint.propagation.thin_parts import come_and_go, thin_parts

T, H, W = 16, 360, 240


def subtitle() -> np.ndarray:
    """bool (T, H, W): a word with strokes of about 10 pixels, in all frames but the first and the last two."""
    word = np.zeros((H, W), np.uint8)
    cv2.putText(word, "Anna", (40, 200), (255,), cv2.FontFace("sans"), 50, 400)
    masks = np.zeros((T, H, W), bool)
    masks[2:-2] = cv2.dilate(word, np.ones((5, 5), np.uint8)) > 0
    return masks


def inpainted(truth: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """float32 (T, H, W, 3) in [0, 1], as the truth, on which the masks are painted white."""
    shown = np.where(masks[..., None], 255, np.rint(truth * 255)).astype(np.uint8)
    return np.asarray(vidinpaint.inpaint(shown, masks, runner="serial") / np.float32(255))


def test_letters_are_thin_and_a_box_beside_them_is_not() -> None:
    word, box = subtitle(), box_masks(T, H, W, (5, 5, 60, 40))
    assert np.array_equal(thin_parts(word | box, H), word)


def test_a_subtitle_comes_and_goes_and_a_logo_does_not() -> None:
    assert come_and_go(subtitle())
    assert not come_and_go(subtitle()[2:-2])


def test_under_a_subtitle_on_something_that_no_other_frame_shows_stripes_go_on() -> None:
    truth, masks = np.stack([texture(H, W)] * T), subtitle()
    truth[2:-2, 140:220] = (np.arange(80) // 6 % 2 * 0.6 + 0.2)[:, None, None]
    assert np.abs(inpainted(truth, masks) - truth)[masks].mean() < 0.08  # a smooth fill errs by 0.25


@pytest.mark.slow
def test_lines_that_are_others_in_every_frame_go_on_under_a_subtitle() -> None:
    truth, masks = np.stack([texture(H, W)] * T), subtitle()
    truth[:, 150:210] = np.random.default_rng(0).uniform(0.1, 0.9, (T, 15, 1, 1)).repeat(4, 1)
    assert np.abs(inpainted(truth, masks) - truth)[masks].mean() < 0.115  # 0.09; a smooth fill errs by 0.14
