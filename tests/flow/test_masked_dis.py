"""Dense inverse search that leaves out the masked pixels, on motion that is known."""

import cv2
import numba
import numpy as np
import pytest

from tests.scenes import box_masks, pan, texture
from vidinpaint.flow import estimate
from vidinpaint.flow.dis import Dis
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


@pytest.mark.parametrize(("changes", "outlined", "kept"), [(1, False, True), (0, True, True), (0, False, False)])
def test_the_flow_is_kept_as_estimated_behind_objects_and_where_things_change(
    monkeypatch: pytest.MonkeyPatch, changes: int, outlined: bool, kept: bool
) -> None:
    frames, masks = pan(3, 120, 160, 3.0), box_masks(3, 120, 160, (60, 44, 40, 32))
    for t, frame in enumerate(frames):  # a thing that reaches out of the mask
        frame[24:96, 44:116] = texture(72, 72, changes * t + 1)
    monkeypatch.setattr(estimate, "reaching_out", lambda *_: 1.0)
    completed, under_mask = [], estimate.under_mask
    monkeypatch.setattr(estimate, "under_mask", lambda *arguments: completed.append(True) or under_mask(*arguments))
    estimate.first_flow(MaskedDis(), frames, masks, outlined=outlined)
    assert bool(completed) != kept
