"""A thing that goes under a mask keeps its motion there; what was measured, or guessed well, stays as it is."""

from types import SimpleNamespace

import numpy as np
import pytest

from tests.scenes import box_masks, pan
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.flow.inertia import _Estimate, _moved, add_inertia
from vidinpaint.flow.planar import planar_fields
from vidinpaint.masks.fit import MaskFit
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.laplace import smooth_interpolation
from vidinpaint.numerics.resampling import warped
from vidinpaint.stages.flow import EstimateFlow

T, H, W, SIDE, SPEED = 17, 98, 203, 24, 4
MIDDLE = T // 2  # the thing is hidden wholly
MASKS = np.concatenate([box_masks(1, H, W, (76 + t % 2, 20, 48, 60)) for t in range(T)])
STEADY = np.zeros(T - 1, np.float32)
SHAKING = np.resize(np.array([2, -1, -3, 2], np.float32), T - 1)


def thing_at(t: int, camera: np.ndarray = STEADY) -> np.ndarray:
    """bool (H, W): a square that crosses the mask; camera: what it adds to all motion in each pair of frames."""
    return box_masks(1, H, W, (56 + SPEED * t + int(camera[:t].sum()), 36, SIDE, SIDE))[0]


def completed(camera: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """The true flow in both directions, but under the masks interpolated from beside them."""
    forward, backward = np.zeros((2, T - 1, H, W, 2), np.float32)
    for t in range(T - 1):
        forward[t, ..., 0] = camera[t] + SPEED * thing_at(t, camera)
        backward[t, ..., 0] = -camera[t] - SPEED * thing_at(t + 1, camera)
    return smooth_interpolation(forward, MASKS[:-1]), smooth_interpolation(backward, MASKS[1:])


def own_speed(forward: np.ndarray, t: int = MIDDLE, camera: np.ndarray = STEADY) -> float:
    return float(np.median(forward[t, ..., 0][thing_at(MIDDLE, camera)]) - camera[MIDDLE])


@pytest.mark.parametrize("camera", [STEADY, SHAKING], ids=["steady", "shaking"])
def test_a_hidden_thing_goes_on(camera: np.ndarray) -> None:
    forward, backward = completed(camera)
    before = forward.copy()
    add_inertia(forward, backward, MASKS, np.zeros(T - 1, bool))
    assert own_speed(before, camera=camera) == pytest.approx(0, abs=0.1)
    assert own_speed(forward, camera=camera) > SPEED / 4
    assert own_speed(-backward, camera=camera) > SPEED / 4
    assert np.array_equal(forward[:, :10], before[:, :10])


def test_a_repeated_frame_stays_still_and_motion_goes_on_after_it() -> None:
    repeated = MIDDLE - 1
    forward, backward = (np.insert(flow, repeated, 0, 0) for flow in completed(STEADY))
    add_inertia(forward, backward, np.insert(MASKS, repeated, MASKS[repeated], 0), np.arange(T) == repeated)
    assert not forward[repeated].any()
    assert own_speed(forward, MIDDLE + 1) > SPEED / 4


def test_the_motion_of_a_shaking_camera_stays() -> None:
    forward = np.zeros((T - 1, H, W, 2), np.float32) + SHAKING[:, None, None, None]
    before = forward.copy()
    add_inertia(forward, -forward, MASKS, np.zeros(T - 1, bool))
    assert lengths(forward - before).max() < 1e-3


def test_what_is_hidden_turns_with_a_camera_that_rolls_to_and_fro() -> None:
    y, x = np.mgrid[:H, :W].astype(np.float32)
    truth = np.dstack([H / 2 - y, x - W / 2]) * 0.002 * SHAKING[:, None, None, None]
    forward, masks = truth.copy(), box_masks(T, H, W, (150, 36, SIDE, SIDE))
    add_inertia(forward, -truth, masks, np.zeros(T - 1, bool))
    assert lengths(forward - truth)[masks[:-1]].mean() < 0.027  # 0.033 with one acceleration for the frame


def test_deep_in_a_mask_the_perspective_of_an_even_pan_stays() -> None:
    truth = planar_fields(np.tile([6.0, 0, 0, 0, 0, 0, 12, 0], (T - 1, 1)), 240, 400)
    backward = -truth
    for _ in range(4):
        backward[:] = -warped(truth[0], backward[0])
    forward, masks = truth.copy(), box_masks(T, 240, 400, (60, 30, 280, 180))
    add_inertia(forward, backward, masks, np.zeros(T - 1, bool))
    assert lengths(forward - truth)[masks[:-1]].mean() < 0.025  # 0.052 with one acceleration for the frame


def test_a_fast_thing_that_covers_the_mask_is_not_slowed_by_the_ground_before_it() -> None:
    forward = np.zeros((T - 1, H, W, 2), np.float32)
    forward[MIDDLE, :, 60:140, 0] = 14 + np.random.default_rng(0).normal(0, 1, (H, 80))
    add_inertia(forward, -forward, MASKS, np.zeros(T - 1, bool))
    assert forward[MIDDLE, ..., 0][MASKS[MIDDLE]].mean() > 13.5


@pytest.mark.parametrize("side", [1, 5, 40])
def test_frames_of_which_nothing_is_known_do_no_harm(side: int) -> None:
    forward = np.ones((3, side, side, 2), np.float32)
    add_inertia(forward, -forward, np.ones((4, side, side), bool), np.zeros(3, bool))
    assert np.allclose(forward, 1)


@pytest.mark.parametrize("outlined", [False, True])
def test_the_stage_carries_motion(outlined: bool) -> None:
    band = box_masks(T, H, W, (0, 36, W, SIDE))
    frames = np.where(band[..., None], pan(T, H, W, -SPEED, seed=3), pan(T, H, W, 0.0))
    canvas = Canvas(frames, np.where(MASKS, Source.UNFILLED, Source.ORIGINAL).astype(np.uint8))
    flow = EstimateFlow(passes=1)(SimpleNamespace(width=W, height=H), MaskFit(follows=outlined), canvas)  # type: ignore[arg-type]
    assert own_speed(flow.forward) == pytest.approx(SPEED, abs=0.5)


def test_what_leaves_at_the_right_or_below_is_treated_as_at_the_left_or_above() -> None:
    velocity, precision = np.ones((6, 6, 2), np.float32), np.ones((6, 6), np.float32)
    precision[-1] = precision[:, -1] = 1000
    mirrored = _moved(_Estimate(-velocity, np.flip(precision).copy()))
    assert np.allclose(_moved(_Estimate(velocity, precision)).precision, np.flip(mirrored.precision))
