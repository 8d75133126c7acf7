"""Slow motion is measured over several frames, too: it no longer drifts, nor passes for rest."""

from collections.abc import Callable
from dataclasses import replace

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, psnr
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.estimate import first_flow
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.flow.multi_step import with_multi_step

T, H, W = 31, 64, 96
MASKS = box_masks(T, H, W, (36, 24, 24, 16))
CREEPING = 0.08  # pixels per frame


def estimate(frames: np.ndarray, masks: np.ndarray) -> FlowPair:
    return first_flow(MaskedDis(), frames, masks, follows=False).completed


def never(frames: np.ndarray, masks: np.ndarray) -> FlowPair:
    raise AssertionError("it is not worth it")


def even_flow(dx: float, frames: int = T) -> FlowPair:
    """That of a camera which moves by dx pixels a frame."""
    flow = replace(FlowPair.zero(frames, H, W), static=np.zeros(frames - 1, bool))
    flow.forward[..., 0], flow.backward[..., 0] = -dx, dx
    return flow


def way(flow: FlowPair) -> float:
    """Pixels that the camera has moved, by the flow under the masks; both directions must tell the same."""
    forward, backward = (each[:, MASKS[0], 0].mean(1).sum() for each in (flow.forward, flow.backward))
    assert forward == pytest.approx(-backward, abs=0.05)
    return float(backward)


def test_a_bias_of_the_single_steps_is_removed() -> None:
    flow = with_multi_step(even_flow(0.4), estimate, pan(T, H, W, 0.5), MASKS, stay=True)
    assert way(flow) == pytest.approx(15, abs=0.3)


@pytest.mark.parametrize("stay", [True, False])
def test_a_camera_that_creeps_no_longer_seems_to_rest(stay: bool) -> None:
    frames = pan(T, H, W, CREEPING) / 2
    flow = estimate(frames, MASKS)
    assert flow.static.all()
    flow = with_multi_step(flow, estimate, frames, MASKS, stay)
    assert way(flow) == pytest.approx(CREEPING * (T - 1), abs=0.2)
    assert not flow.static.any()


@pytest.mark.parametrize("static", [True, False], ids=["nothing else moves", "the plane seemed to rest"])
def test_the_background_behind_an_object_creeps_too(static: bool) -> None:
    resting = replace(FlowPair.zero(T, H, W), static=np.full(T - 1, static), background=True)
    flow = with_multi_step(resting, estimate, pan(T, H, W, CREEPING), MASKS, stay=False)
    assert way(flow) == pytest.approx(CREEPING * (T - 1), abs=0.3)
    assert flow.background


def test_a_camera_on_a_tripod_needs_no_more_flow() -> None:
    flow = replace(FlowPair.zero(T, H, W), background=True)
    assert with_multi_step(flow, never, pan(T, H, W, 0), MASKS, stay=False) is flow


def test_a_camera_still_rests_under_grain_and_light_that_changes() -> None:
    grain = np.random.default_rng(0).normal(0, 2 / 255, (T, H, W, 3))
    frames = np.float32(pan(T, H, W, 0) * np.linspace(0.6, 0.8, T)[:, None, None, None] + grain)
    flow = with_multi_step(estimate(frames, MASKS), estimate, frames, MASKS, stay=True)
    assert flow.static.all()
    assert not flow.forward.any()


def test_repeated_pictures_stay_the_same() -> None:
    frames, flow = pan(T, H, W, 1.0)[np.arange(T) // 2], even_flow(0.8)
    flow.static[::2], flow.forward[::2], flow.backward[::2] = True, 0, 0
    flow = with_multi_step(flow, estimate, frames, MASKS, stay=True)
    assert flow.static[::2].all()
    assert not flow.forward[::2].any()
    assert way(flow) == pytest.approx(15, abs=0.3)


def test_long_flow_that_fits_worse_is_not_used() -> None:
    flow = with_multi_step(even_flow(0.6), lambda few, _: even_flow(4.0, len(few)), pan(T, H, W, 0.6), MASKS, True)
    assert way(flow) == pytest.approx(18, abs=0.1)


def test_pixels_under_the_masks_play_no_part() -> None:
    frames = pan(T, H, W, 0.5)
    one, other = (
        with_multi_step(even_flow(0.4), estimate, np.where(MASKS[..., None], np.float32(level), frames), MASKS, True)
        for level in (0, 1)
    )
    assert np.array_equal(one.forward, other.forward)


@pytest.mark.parametrize(
    ("flow", "stay"),
    [
        pytest.param(lambda: even_flow(5.0), True, id="fast"),
        pytest.param(lambda: even_flow(0.03), True, id="it stays in its place"),
        pytest.param(lambda: even_flow(0.5), False, id="masks that do not stay"),
        pytest.param(lambda: replace(even_flow(0.5), background=True), True, id="the background alone"),
        pytest.param(lambda: even_flow(0.5, 5), True, id="few frames"),
    ],
)
def test_other_flow_is_not_estimated_again(flow: Callable[[], FlowPair], stay: bool) -> None:
    given = flow()
    count = len(given.static) + 1
    frames = pan(count, H, W, 0.5 * (way(given) > 1))
    assert with_multi_step(given, never, frames, MASKS[:count], stay) is given


def test_a_wire_between_the_samples_of_the_flow_counts() -> None:
    wire = box_masks(T, H, W, (44, 16, 2, 32))
    flow = with_multi_step(even_flow(0.4), estimate, pan(T, H, W, 0.5), wire, stay=True)
    assert way(flow) == pytest.approx(15, abs=0.3)


def test_what_a_title_hides_moves_with_a_camera_that_creeps() -> None:
    truth, masks = np.uint8(128 * pan(61, H, W, CREEPING)), box_masks(61, H, W, (36, 24, 24, 16))
    masks[:3] = masks[-3:] = False

    def quality(*settings: str) -> float:
        return psnr(vidinpaint.inpaint(truth * ~masks[..., None], masks, settings=settings) / 255, truth / 255, masks)

    assert quality() > quality("flow.multi_step=false") + 2
