"""Where two windows find different things behind a mask, the picture fades from one to the other."""

from pathlib import Path

import av
import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan
from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.execution.jobs.clip_session import ClipSession
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.runners import window_run
from vidinpaint.propagation.cross_fade import cross_fade

T, H, W = 9, 48, 80
SHORT = {"plan": {"length": 20, "context": 2}}


def _flow(dx: float) -> FlowPair:
    flow = FlowPair.zero(T + 1, H, W)
    flow.forward[..., 0], flow.backward[..., 0] = dx, -dx
    return flow


def _added(previous: np.ndarray, frames: np.ndarray, masks: np.ndarray, flow: FlowPair) -> list[np.ndarray]:
    return list(cross_fade(previous, lambda t: frames[t], masks, flow))


@pytest.fixture
def spot() -> np.ndarray:
    picture = np.full((H, W, 3), 0.4, np.float32)
    picture[18:30, 20:32] = 0.8
    return picture


def test_a_difference_moves_with_the_picture_and_fades_evenly(spot: np.ndarray) -> None:
    frames, masks = np.full((T, H, W, 3), 0.4, np.float32), box_masks(T, H, W, (4, 4, 72, 40))
    added = _added(spot, frames, masks, _flow(3))
    assert len(added) == T - 1
    for t, one in enumerate(added):
        expected = np.roll(spot - 0.4, 3 * (t + 1), 1) * (1 - (t + 1) / T)
        assert np.abs(one - expected).max() < 0.005


def test_what_has_come_into_view_is_not_faded_again(spot: np.ndarray) -> None:
    frames, masks = np.full((T, H, W, 3), 0.4, np.float32), box_masks(T, H, W, (4, 4, 72, 40))
    masks[2] = False
    added = _added(spot, frames, masks, _flow(0))
    assert added[1].max() > 0.2
    assert not np.any(added[2:])


def test_nothing_is_carried_across_a_cut_or_from_outside_the_last_mask(spot: np.ndarray) -> None:
    frames, masks, cut = np.full((T, H, W, 3), 0.4, np.float32), np.ones((T, H, W), bool), _flow(0)
    cut.backward_error[0] = NOT_FOLLOWED
    assert not _added(spot, frames, masks, cut)
    assert not _added(np.full_like(spot, np.nan), frames, masks, _flow(0))


def test_the_outline_of_a_smaller_previous_mask_is_not_drawn() -> None:
    frames, previous = np.full((T, H, W, 3), 0.4, np.float32), np.full((H, W, 3), 0.5, np.float32)
    previous[:, 40:] = np.nan
    row = _added(previous, frames, box_masks(T, H, W, (4, 4, 72, 40)), _flow(0))[0][24, 20:60, 0]
    assert row[0] > 0.08
    assert np.abs(np.diff(row)).max() < 0.015


def test_a_restless_spot_does_not_hide_a_jump_elsewhere(spot: np.ndarray) -> None:
    frames = np.full((T, H, W, 3), 0.4, np.float32)
    frames[1::2, 4:44, 56:76] = 1
    assert _added(spot, frames, box_masks(T, H, W, (4, 4, 72, 40)), _flow(0))[0][24, 26, 0] > 0.3


def test_grain_is_not_taken_for_a_jump() -> None:
    frames = np.random.default_rng(0).normal(0.5, 0.03, (T + 1, H, W, 3)).astype(np.float32)
    assert not _added(frames[0], frames[1:], box_masks(T, H, W, (4, 4, 72, 40)), _flow(0))


def _changing_place() -> tuple[np.ndarray, np.ndarray]:
    """Frames and masks: the place under the mask is empty before it comes, and holds a thing after it has gone."""
    truth, masks = np.rint(255 * pan(40, 96, 144, 0)).astype(np.uint8), box_masks(40, 96, 144, (50, 30, 44, 36))
    truth[20:, 40:56, 60:84], masks[:3], masks[-3:] = 255, False, False
    masks[::2] = np.roll(masks[::2], 4, 2)  # or it would be text that comes and goes
    return np.where(masks[..., None], np.uint8(0), truth), masks


def _largest_jump(frames: np.ndarray) -> float:
    return float(np.abs(np.diff(frames[:, 42:54, 62:82].mean((1, 2, 3)))).max())


@pytest.mark.parametrize("pipeline", ["object_removal", "watermark_removal"])
def test_windows_that_have_seen_different_things_join_without_a_jump(pipeline: str) -> None:
    frames, masks = _changing_place()
    apart, joined = (
        vidinpaint.inpaint(frames, masks, pipeline=pipeline, grow=0, settings={**SHORT, "join": {"on": on}})
        for on in (False, True)
    )
    assert _largest_jump(apart) > 60
    assert _largest_jump(joined) < _largest_jump(apart) / 8
    assert np.array_equal(joined[~masks], frames[~masks])


@pytest.mark.slow
def test_a_worker_whose_neighbour_is_lost_gets_the_same_pixels(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(window_run, "PATIENCE", 0.0)
    monkeypatch.setattr(window_run, "LEAST_PATIENCE", 0.0)
    for name, pictures in zip(("frames", "masks"), _changing_place()):
        (tmp_path / name).mkdir()
        for t, picture in enumerate(pictures):
            cv2.imwrite(str(tmp_path / name / f"{t:02d}.png"), picture * np.uint8(255 if name == "masks" else 1))

    def result(order: int) -> np.ndarray:
        output, settings = tmp_path / f"{order}.mkv", {**SHORT, "encode": {"codec": "ffv1"}}
        job = Job(
            str(tmp_path / "frames"), (str(tmp_path / "masks"),), str(output), f"{output}.work", settings=settings
        )
        with ClipSession(job) as session:
            for index in session.missing()[::order]:
                session.compute(index)
            assert session.finish()
        with av.open(str(output)) as container:
            return np.stack([frame.to_ndarray(format="rgb24") for frame in container.decode(video=0)])

    in_order = result(1)
    assert _largest_jump(in_order) < 20
    assert np.array_equal(result(-1), in_order)
