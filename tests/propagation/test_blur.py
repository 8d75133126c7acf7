"""Inpainted pixels are as blurred as their frame, and no more."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, psnr, texture
from vidinpaint.propagation.blur import match_blur
from vidinpaint.propagation.blurriness import blurriness

T, H, W = 9, 96, 128
MASKS = box_masks(T, H, W, (44, 34, 40, 28))
WALL = np.repeat(texture(H, W)[None], T, 0)


def blurred_in_the_middle(across: float, down: float) -> np.ndarray:
    frames = WALL.copy()
    frames[2:7] = cv2.GaussianBlur(WALL[0], (0, 0), sigmaX=across, sigmaY=down)
    return frames


@pytest.mark.parametrize(("across", "down", "lines"), [(2, 2, 240), (2, 0.1, 240), (5, 5, 720)])
def test_a_sharp_patch_gets_the_blur_of_its_frame(across: float, down: float, lines: int) -> None:
    truth = blurred_in_the_middle(across, down)
    before = np.where(MASKS[..., None], WALL, truth)
    pixels = before.copy()
    match_blur(pixels, MASKS, lines)
    assert psnr(pixels, truth, MASKS) > psnr(before, truth, MASKS) + 4
    assert np.array_equal(pixels[:2], truth[:2])
    assert np.array_equal(pixels[~MASKS], truth[~MASKS])


def test_what_is_blurred_already_stays() -> None:
    truth = blurred_in_the_middle(2, 2)
    pixels = truth.copy()
    match_blur(pixels, MASKS, 240)
    assert np.abs(pixels - truth).mean(where=MASKS[..., None]) < 0.5 / 255


def test_the_only_sharp_thing_stays_sharp_while_it_is_behind_the_mask() -> None:
    truth = np.repeat(cv2.GaussianBlur(WALL[0], (0, 0), 4)[None], T, 0)
    for t, frame in enumerate(truth):
        frame[40:56, 8 + 12 * t : 24 + 12 * t] = np.random.default_rng(0).random((16, 16, 1))
    pixels = truth.copy()
    match_blur(pixels, MASKS, 240)
    assert np.array_equal(pixels, truth)


def test_a_fade_and_a_pan_are_no_blur() -> None:
    fade = WALL * np.linspace(1, -0.5, T, dtype=np.float32).clip(0)[:, None, None, None]
    assert not blurriness(fade, MASKS, 240).any()
    assert not blurriness(pan(T, H, W, 4.3), MASKS, 240).any()


@pytest.mark.parametrize("region", [np.s_[:1], np.s_[:, :1], np.s_[:, :7, :12], np.s_[:, 40:60, 50:80]])
def test_too_little_to_tell(region: tuple[slice, ...]) -> None:
    assert not blurriness(blurred_in_the_middle(2, 2)[region], MASKS[region], 240).any()


def test_what_is_synthesised_is_sharp_in_sharp_frames_and_only_there() -> None:
    truth = np.rint(255 * blurred_in_the_middle(2, 2)).astype(np.uint8)
    result = vidinpaint.inpaint(truth, MASKS)

    def detail(frame: np.ndarray) -> float:
        return float(cv2.Laplacian(frame, cv2.CV_32F)[38:58, 48:80].std())

    assert detail(result[0]) > 0.5 * detail(truth[0])
    assert detail(result[4]) < 1.5 * detail(truth[4])
