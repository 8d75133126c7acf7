"""Masks that hold an object are recognised with a margin and at any size; areas that were painted over are not."""

import cv2
import numpy as np
import pytest

from tests.masks.test_fringe import H, T, W, discs, with_object
from tests.scenes import pan, texture
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.fringe import fringe_width
from vidinpaint.masks.margin import margin_width
from vidinpaint.masks.matched_outline import outline_miss
from vidinpaint.masks.outline_fit import outline_fit


def enlarged(frames: np.ndarray, masks: np.ndarray, times: int) -> tuple[list[np.ndarray], list[np.ndarray]]:
    size = times * W, times * H
    return [cv2.resize(one, size) for one in frames[:2]], [
        cv2.resize(one.astype(np.float32), size) > 0.5 for one in masks[:2]
    ]


@pytest.mark.parametrize("margin", [3, 5, 9])
def test_the_margin_is_measured(margin: int) -> None:
    assert margin_width(list(with_object(0.5)), discs(30 + margin)) == pytest.approx(margin, abs=1)


def test_masks_that_are_too_small_have_a_negative_margin() -> None:
    assert margin_width(list(with_object(0.5)), discs(26)) in (-2, -3, -4)


def test_a_soft_edge_that_reaches_the_border_leaves_no_margin() -> None:
    assert margin_width(list(with_object(1.5)), discs(32)) == 0


@pytest.mark.parametrize("paint", ["nothing", "black", "another picture"])
def test_imposed_masks_hold_no_object(paint: str) -> None:
    frames, masks = pan(T, H, W, 1.0), discs(30)
    frames[masks] = {"nothing": frames, "black": 0 * frames, "another picture": pan(T, H, W, 2.0, seed=3)}[paint][masks]
    assert margin_width(list(frames), masks) is None
    assert outline_fit(list(frames), list(masks), moving=True) == MaskFit()


def test_a_wide_margin_is_generous() -> None:
    assert outline_fit(list(with_object(0.5)), list(discs(36)), moving=True) == MaskFit(generous=True)


def test_blocks_do_not_mix_paint_into_the_pixels_beside_it() -> None:
    frames, masks = 0.4 + 0.2 * pan(T, H, W, 1.0), discs(30)
    frames[masks] = 0
    assert fringe_width(list(frames), masks, block=2) == 0


def test_the_rim_of_what_moves_grows_with_the_frames() -> None:
    small, large = (outline_fit(*enlarged(with_object(0.5), discs(30), times), moving=True).rim for times in (4, 12))
    assert small
    assert large == pytest.approx(3 * small, rel=0.25)


def _ragged() -> tuple[np.ndarray, np.ndarray]:
    """A pan with a dark object of many limbs, and its masks."""
    masks = np.repeat(cv2.GaussianBlur(texture(H, W, 5)[..., 0], (0, 0), 1.5)[None] > 0.55, T, 0) & discs(45)
    weights = np.stack([cv2.GaussianBlur(mask.astype(np.float32), (0, 0), 0.5) for mask in masks])
    return (0.4 + 0.6 * pan(T, H, W, 1.0)) * (1 - weights[..., None]), masks


def test_masks_that_are_out_of_place_are_widened_by_that_much() -> None:
    frames, masks = _ragged()
    shifted = np.roll(masks, 3, axis=2)
    assert outline_miss(list(frames), list(shifted)) == 3
    assert outline_fit(list(frames), list(shifted), moving=True).rim > 3


def test_the_outline_of_imposed_masks_matches_nothing() -> None:
    assert outline_miss(list(pan(T, H, W, 1.0)), list(_ragged()[1])) is None


@pytest.mark.parametrize(("dark", "is_outline"), [(np.s_[30:], False), (np.s_[30:60, 30:90], True)])
def test_a_resting_mask_is_not_widened_for_a_line_along_one_side(dark: tuple[slice, ...], is_outline: bool) -> None:
    picture, mask = 0.7 + 0.05 * texture(90, 120), np.zeros((90, 120), bool)
    picture[dark] -= 0.5
    mask[30:60, 30:90], frames = True, [cv2.GaussianBlur(picture, (0, 0), 1)]
    assert fringe_width(frames, [mask])
    assert outline_fit(frames, [mask], moving=False).follows == is_outline
