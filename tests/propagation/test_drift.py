"""Flow that is a little wrong under a mask is corrected by what comes out of it; other flow stays."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pytest

from tests.scenes import box_masks, pan, psnr
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.masks.fit import MaskFit
from vidinpaint.propagation.drift import correct_drift
from vidinpaint.propagation.propagate import propagate
from vidinpaint.stages.flow import EstimateFlow

T, H, W, SPEED, ERROR = 45, 101, 163, 4, 0.2
TRUTH = pan(T, H, W, SPEED)
MASKS = np.concatenate([box_masks(1, H, W, (50 + t % 2, 20, 60, 60)) for t in range(T)])
GIVEN = np.where(MASKS[..., None], np.float32(np.nan), TRUTH)
MIDDLE = np.s_[18:26, 30:70, 60:100]  # both directions of time show it


def drifting(error: float = ERROR, speed: int = SPEED) -> FlowPair:
    flow = replace(FlowPair.zero(T, H, W), static=np.zeros(T - 1, bool))
    flow.forward[..., 0], flow.backward[..., 0] = -speed, speed
    flow.forward[MASKS[:-1]] += error
    flow.backward[MASKS[1:]] -= error
    return flow


def corrected(flow: FlowPair, frames: np.ndarray = GIVEN, masks: np.ndarray = MASKS) -> FlowPair:
    correct_drift(frames, masks, flow)
    return flow


def decibels(flow: FlowPair) -> float:
    pixels = np.nan_to_num(GIVEN)
    propagate(pixels, MASKS.copy(), flow)
    return psnr(pixels[MIDDLE], TRUTH[MIDDLE], MASKS[MIDDLE])


def test_the_background_arrives_sharp() -> None:
    assert decibels(corrected(drifting())) > decibels(drifting()) + 6


@pytest.mark.parametrize("error", [0, ERROR, -ERROR])
def test_both_directions_end_near_the_truth_and_measured_flow_stays(error: float) -> None:
    flow, truth = corrected(drifting(error)), drifting(0)
    for difference in flow.forward - truth.forward, flow.backward - truth.backward:
        assert np.abs(difference[MIDDLE]).mean() < ERROR / 4
        assert not difference[:, :, :32].any()


def test_pictures_that_do_not_match_change_little() -> None:
    noise = np.random.default_rng(0).random(TRUTH.shape, np.float32)
    assert np.abs(corrected(drifting(), noise).forward - drifting().forward)[MIDDLE].mean() < ERROR / 4


def test_what_rests_stays_exactly() -> None:
    masks = np.concatenate([box_masks(1, H, W, (3 * t, 20, 30, 60)) for t in range(T)])
    grainy = pan(T, H, W, 0) + np.random.default_rng(0).normal(0, 0.02, TRUTH.shape).astype(np.float32)
    assert not corrected(drifting(0, speed=0), grainy, masks).forward.any()


@pytest.mark.parametrize("on", [False, True])
def test_the_stage_corrects_drift(monkeypatch: pytest.MonkeyPatch, on: bool) -> None:
    monkeypatch.setattr(EstimateFlow, "_estimate", lambda *_: drifting())
    canvas = Canvas(TRUTH, MASKS * np.uint8(Source.UNFILLED))
    flow = EstimateFlow(drift=on)(SimpleNamespace(width=W, height=H), MaskFit(), canvas)  # type: ignore[arg-type]
    assert flow.forward[*MIDDLE, 1].mean() == pytest.approx(0 if on else ERROR, abs=ERROR / 4)
