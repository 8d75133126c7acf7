"""The soft edge of an object that is fast or out of focus goes with it; beside a sharp one, no more is changed."""

from fractions import Fraction

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.masks.masks import open_masks
from vidinpaint.masks.motion_blur import MotionBlur
from vidinpaint.masks.outline_fit import outline_fit
from vidinpaint.masks.soft_edge import soft_edge_width
from vidinpaint.masks.specs import mask_specs
from vidinpaint.numerics.morphology import dilate

T, H, W = 8, 240, 320
SPEED = 26  # pixels per frame
GROUND = 0.5 + 0.3 * pan(T, H, W, 0.0)


def opacity_of(shutter: float = 0.0, defocus: float = 0.5, speed: float = SPEED) -> np.ndarray:
    """float (T, H, W) of a disc that moves to the right."""
    y, x = np.ogrid[:H, :W]
    moments = np.arange(T)[:, None] + shutter * np.linspace(-0.5, 0.5, 27)
    exposed = (np.mean([np.hypot(x - 65 - speed * t, y - H / 2) < 40 for t in times], 0) for times in moments)
    return np.stack([cv2.GaussianBlur(one, (0, 0), defocus) for one in exposed])


def frames_of(opacity: np.ndarray) -> np.ndarray:
    return np.asarray(GROUND + opacity[..., None] * ((1, 0.9, 0) - GROUND), np.float32)


def blur_of(masks: np.ndarray, *shots: tuple[int, int]) -> MotionBlur:
    return MotionBlur(open_masks(mask_specs(masks), W, H, np.arange(T), Fraction(1, 25)), shots or [(0, T)], 4)


@pytest.mark.parametrize(("defocus", "least", "most"), [(0.5, 0, 0), (3, 6, 9), (7, 14, 21)])
def test_the_width_of_a_soft_edge_is_two_to_three_sigma(defocus: float, least: int, most: int) -> None:
    opacity = opacity_of(defocus=defocus)
    assert least <= soft_edge_width(list(frames_of(opacity)), list(opacity > 0.5)) <= most


def test_the_slope_of_a_smooth_picture_is_no_object() -> None:
    frames = [cv2.normalize(cv2.GaussianBlur(frame, (0, 0), 8), None, 0, 1, cv2.NORM_MINMAX) for frame in GROUND]  # type: ignore[call-overload]
    masks = list(opacity_of() > 0.5)
    assert soft_edge_width(frames, masks)
    assert not outline_fit(frames, masks, moving=True).rim


@pytest.mark.parametrize("blur", [{"shutter": 1.0}, {"defocus": 7.0, "speed": 14}], ids=["fast", "out of focus"])
def test_no_ghost_stays_beside_the_masks(blur: dict[str, float]) -> None:
    opacity = opacity_of(**blur)
    given = np.rint(255 * frames_of(opacity)).astype(np.uint8)
    result = vidinpaint.inpaint(given, opacity > 0.5, settings=["shadows.when=never"])
    assert (result != given).any(-1)[opacity > 0.04].all()


@pytest.mark.parametrize("shutter", [0.0, 0.5])
def test_the_frames_tell_whether_motion_is_blurred(shutter: float) -> None:
    opacity = opacity_of(shutter)
    assert blur_of(opacity > 0.5).shows_in(range(T), list(frames_of(opacity))) == bool(shutter)


def test_masks_grow_along_the_motion_and_hardly_across_it() -> None:
    masks = opacity_of() > 0.5
    added = blur_of(masks)(0, T, masks) & ~masks
    assert added[3, H // 2].sum() == pytest.approx(SPEED, abs=2)
    assert added[3, :, 65 + 3 * SPEED].sum() <= SPEED / 3


def test_masks_are_the_same_whichever_frames_are_read_together() -> None:
    masks = (opacity_of() > 0.5)[[0, 0, 1, 1, 1, 3, 4, 4]]
    blur = blur_of(masks)
    assert np.array_equal(np.concatenate([blur(t, t + 1, masks[t : t + 1]) for t in range(T)]), blur(0, T, masks))


def test_neither_a_cut_nor_a_frame_without_a_mask_is_motion() -> None:
    masks = (opacity_of() > 0.5)[[0, 0, 0, 0, 5, 5, 5, 5]]
    masks[6] = False
    assert not (blur_of(masks, (0, 4), (4, T))(0, T, masks) & ~dilate(masks, 1)).any()
