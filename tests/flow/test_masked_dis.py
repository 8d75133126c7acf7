"""Dense inverse search that leaves out the masked pixels, on motion that is known."""

from unittest.mock import patch

import cv2
import numba
import numpy as np
import pytest

from tests.scenes import box_masks, pan, texture
from vidinpaint.flow import estimate
from vidinpaint.flow.dis import Dis
from vidinpaint.flow.downscaling import downscaled
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.numerics.morphology import dilate

ONE_PAIR = np.ones(1, bool)
MASKS = box_masks(2, 120, 160, (50, 36, 60, 48))


def errors(method: FlowMethod, frames: np.ndarray, masks: np.ndarray, truth: np.ndarray) -> np.ndarray:
    """Of the forward flow between two frames, in pixels."""
    return np.linalg.norm(method.estimate_around(frames, masks, ONE_PAIR)[0][0] - truth, axis=-1)


@pytest.mark.parametrize("motion", [(0.4, 0.0), (2.5, -1.0), (-11.0, 6.0)])
def test_a_pan_is_found_in_both_directions_also_under_the_mask(motion: tuple[float, float]) -> None:
    forward, backward = MaskedDis().estimate_around(pan(2, 120, 160, *motion), MASKS, ONE_PAIR)
    assert np.abs(forward[0][MASKS[0]] + motion).max() < 0.2
    assert np.abs(backward[0][MASKS[1]] - motion).max() < 0.2


def test_a_mask_that_stays_does_not_hold_back_the_flow_beside_it() -> None:
    frames, beside, truth = pan(2, 120, 160, 4.0), dilate(MASKS[0], 4) & ~MASKS[0], np.array([-4.0, 0.0])
    assert errors(MaskedDis(), frames, MASKS, truth)[beside].mean() < 0.05
    assert errors(Dis(), frames, MASKS, truth)[beside].mean() > 0.25


def test_the_edge_between_two_motions_is_continued_under_the_mask() -> None:
    frames, truth = pan(2, 120, 160, 3.0), np.zeros((120, 160, 2))
    frames[:, 60:] = pan(2, 120, 160, -2.0, seed=1)[:, 60:]
    truth[:60, :, 0], truth[60:, :, 0] = -3, 2
    masks = box_masks(2, 120, 160, (70, 30, 20, 60))
    found = errors(MaskedDis(), frames, masks, truth)
    assert found[30:50, 70:90].mean() < 0.3
    assert found[70:90, 70:90].mean() < 0.3


def test_fine_texture_is_matched_better_at_full_size() -> None:
    world = cv2.GaussianBlur(np.random.default_rng(0).random((120, 161, 3), np.float32), (0, 0), 0.6)
    frames, truth = np.stack([world[:, :-1], world[:, 1:]]), np.array([-1.0, 0.0])
    full, half = (
        errors(method, frames, MASKS, truth)[MASKS[0]].mean() for method in (MaskedDis(), MaskedDis(full_size=0))
    )
    assert full < half / 2


@pytest.mark.parametrize("width", [160, 159])
def test_flow_of_half_the_size_is_improved_by_the_frames_themselves(width: int) -> None:
    world = cv2.GaussianBlur(np.random.default_rng(0).random((120, width + 1, 3), np.float32), (0, 0), 0.6)
    frames, masks = np.stack([world[:, :-1], world[:, 1:]]), MASKS[..., :width].copy()
    small, hidden = downscaled(frames, masks, 1)
    arounds = (estimate.flow_around(MaskedDis(finest=0), small, hidden, finer) for finer in (None, (frames, masks)))
    half, finer = (np.abs(around.forward - around.backward + (1, 0))[0, hidden[0]].mean() for around in arounds)
    assert finer < half / 2


def test_neither_what_is_masked_nor_the_threads_nor_other_pairs_matter() -> None:
    frames, masks = pan(4, 64, 80, 1.5), box_masks(4, 64, 80, (30, 20, 16, 14))
    expected = MaskedDis().estimate_around(frames, masks, np.ones(3, bool))[0]
    frames[masks] = np.nan
    threads = numba.get_num_threads()
    numba.set_num_threads(1)
    try:
        found = MaskedDis().estimate_around(frames, masks, np.array([False, True, False]))[0]
    finally:
        numba.set_num_threads(threads)
    assert np.array_equal(found[1], expected[1])
    assert not found[::2].any()


@pytest.mark.parametrize("size", [(1, 1), (5, 300), (17, 9), (33, 47)])
@pytest.mark.parametrize("share", [0.0, 0.5, 1.0])
def test_any_size_and_any_mask_give_finite_flow(size: tuple[int, int], share: float) -> None:
    random = np.random.default_rng(0)
    frames, masks = random.random((2, *size, 3), np.float32), random.random((2, *size)) < share
    for flow in MaskedDis().estimate_around(frames, masks, ONE_PAIR):
        assert flow.shape == (1, *size, 2)
        assert np.isfinite(flow).all()


def test_a_mask_across_the_frame_is_matched_at_full_size_too() -> None:
    world = cv2.GaussianBlur(np.random.default_rng(0).random((300, 401, 3), np.float32), (0, 0), 0.6)
    frames, truth = np.stack([world[:, :-1], world[:, 1:]]), np.array([-1.0, 0.0])
    masks = box_masks(2, 300, 400, (30, 30, 40, 240)) | box_masks(2, 300, 400, (30, 250, 340, 20))
    full, half = (errors(method, frames, masks, truth) for method in (MaskedDis(), MaskedDis(full_size=0)))
    assert full[masks[0]].mean() < half[masks[0]].mean() / 2
    assert np.array_equal(full[:200, 120:], half[:200, 120:])  # far from it, nothing is spent


def test_a_guess_is_improved_and_not_replaced() -> None:
    frames = np.stack([np.roll(np.tile(texture(120, 16), (1, 10, 1)), 18 * t, 1) for t in range(2)])  # or by 2 pixels
    forward = np.zeros((1, 120, 160, 2), np.float32) + np.float32([17, 0.5])
    backward = -forward
    MaskedDis().improve(frames, forward, backward, ONE_PAIR)
    assert np.abs(forward[0][MASKS[0]] - (18, 0)).max() < 0.2
    assert np.abs(backward[0][MASKS[0]] + (18, 0)).max() < 0.2


@pytest.mark.parametrize("method", [MaskedDis(), Dis()], ids=["masked_dis", "dis"])
def test_flow_that_a_method_has_continued_is_not_completed_again(method: FlowMethod) -> None:
    with patch.object(estimate, "under_mask", wraps=estimate.under_mask) as completed:
        estimate.first_flow(method, pan(2, 120, 160, 3.0), MASKS, follows=False, outlined=False)
    assert completed.called != method.completes
