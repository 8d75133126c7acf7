"""The bundled network brings flow under a mask closer to the truth, and leaves alone what is right or was measured."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, psnr, texture
from vidinpaint.flow.correction import correct_flow
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.laplace import smooth_interpolation

T, H, W = 6, 118, 161
CORNER = box_masks(T, H, W, (110, 0, 51, 40))
FRAMES, MOVING = pan(T, H, W, 0.0), np.zeros(T - 1, bool)


def zoom(rate: float) -> np.ndarray:
    y, x = np.mgrid[:H, :W].astype(np.float32)
    return np.stack([rate * np.dstack([x - W / 2, y - H / 2])] * (T - 1))


TRUTH = zoom(0.02), zoom(1 / 1.02 - 1)
SMOOTH = [smooth_interpolation(flow, CORNER[1:]) for flow in TRUTH]


def corrected(frames: np.ndarray = FRAMES, still: np.ndarray = MOVING) -> np.ndarray:
    flows = np.array(SMOOTH)
    correct_flow(flows[0], flows[1], frames, CORNER, still)
    return flows


def test_a_zoom_is_continued_into_a_corner_in_every_field_of_both_directions() -> None:
    before, after = (lengths(flows - TRUTH)[..., CORNER[0]].mean(2) for flows in (np.array(SMOOTH), corrected()))
    assert (after < 0.6 * before).all()


def test_flow_away_from_the_mask_and_between_repeated_frames_stays() -> None:
    changed = corrected(still=np.arange(T - 1) == 2) != SMOOTH
    assert changed.any((0, 2, 3, 4)).tolist() == [True, True, False, True, True]
    assert not changed[:, :, 52:].any()


def test_what_the_masks_hide_plays_no_part() -> None:
    assert np.array_equal(corrected(np.where(CORNER[..., None], np.float32(np.nan), FRAMES)), corrected())


@pytest.mark.parametrize("speed", [0, 0.3, 7])
def test_an_even_motion_stays(speed: float) -> None:
    forward = np.full((T - 1, H, W, 2), speed, np.float32)
    correct_flow(forward, -forward, FRAMES, CORNER, MOVING)
    assert np.allclose(forward, speed)


@pytest.mark.parametrize("side", [1, 5, 40])
def test_frames_of_which_nothing_is_known_keep_their_motion(side: int) -> None:
    forward = np.ones((T - 1, side, side, 2), np.float32)
    correct_flow(forward, -forward, FRAMES[:, :side, :side], np.ones((T, side, side), bool), MOVING)
    assert np.allclose(forward, 1)


def test_a_logo_near_the_corner_of_a_zooming_clip_gains_by_it() -> None:
    picture, masks = np.rint(255 * texture(H, W)).astype(np.uint8), box_masks(20, H, W, (120, 8, 32, 20))
    views = (cv2.getRotationMatrix2D((W / 2, H / 2), 0, 1.025**t) for t in range(20))
    truth = np.stack([cv2.warpAffine(picture, view, (W, H), flags=cv2.INTER_CUBIC) for view in views])
    choices = ({"correction": on, "multi_step": False} for on in (False, True))  # that removes the same bias
    results = (vidinpaint.inpaint(truth, masks, settings={"flow": chosen}) for chosen in choices)
    without, with_it = (psnr(result[10:] / 255, truth[10:] / 255, masks[10:]) for result in results)
    assert with_it > without + 1
