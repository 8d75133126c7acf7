"""Somebody passes a mask that stays: no bit of her is left under it, and she is not cut off while she passes."""

from dataclasses import replace
from functools import partial
from typing import Any

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, spray, texture
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.disturbance import disturbed_region
from vidinpaint.flow.ground_places import ground_places
from vidinpaint.flow.transients import transients
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.passers_by import show_passers_by

T, H, W = 44, 120, 200
WIDE = box_masks(T, H, W, (65, 50, 100, 30))  # hides the same ground for long, also if the camera moves
MASKS = box_masks(T, H, W, (90, 34, 30, 56))


def scene(speed: int = 8, camera: float = 0.0) -> tuple[np.ndarray, np.ndarray]:
    """Frames float32 of green ground and somebody in red who crosses it early, and where she is."""
    frames = (0.3 + 0.3 * pan(T, H, W, camera)) * np.float32([0.5, 1, 0.6])
    walker = np.zeros((T, H, W), bool)
    clothes = (0.6 + 0.4 * texture(70, 26, seed=1)) * np.float32([1, 0.2, 0.2])
    for t, left in enumerate(range(50, W - 26, speed)[:T]):
        frames[t, 25:95, left : left + 26], walker[t, 25:95, left : left + 26] = clothes, True
    return frames, walker


def plane(camera: float) -> np.ndarray:
    return np.broadcast_to(np.float32([-camera, 0]), (T - 1, H, W, 2))


def flow_of(walker: np.ndarray, speed: float = 8) -> np.ndarray:
    return walker[:-1, ..., None] * np.float32([speed, 0])


def red(frames: np.ndarray) -> np.ndarray:
    return np.asarray(frames[..., 0] > frames[..., 1])


def inpainted(frames: np.ndarray, masks: np.ndarray = MASKS, **options: Any) -> np.ndarray:
    given = np.where(masks[..., None], 0, np.rint(255 * frames)).astype(np.uint8)
    result = vidinpaint.inpaint(given, masks, grow=0, **options)
    assert np.array_equal(result[~masks], given[~masks])
    return np.asarray(result)


@pytest.mark.parametrize("camera", [0.0, 1.0])
def test_she_is_transient_and_the_ground_is_not(camera: float) -> None:
    frames, walker = scene(camera=camera)
    found = transients(np.where(MASKS[..., None], np.float32(1), frames), MASKS, ground_places(plane(camera)))
    assert found[walker & ~MASKS].mean() > 0.95
    assert not (found & ~dilate(walker | MASKS, 12))[..., :170].any()  # few frames show the edge that comes into view
    assert not found[MASKS].any()


def test_the_region_holds_what_is_hidden_of_her_and_ends_when_she_has_gone() -> None:
    frames, walker = scene()
    region = disturbed_region(frames, MASKS, plane(0), flow_of(walker))
    assert region is not None
    assert region[walker & MASKS].all()
    assert not region[16:].any()


@pytest.mark.parametrize("why", ["nobody passes", "the mask moves on", "all around it is restless", "too few frames"])
def test_there_is_no_region(why: str) -> None:
    frames, walker = scene()
    masks, count = MASKS, 10 if why == "too few frames" else T
    if why == "nobody passes":
        frames = frames[[-1] * T]
    if why == "the mask moves on":
        masks = np.stack([np.roll(mask, -3 * t, 1) for t, mask in enumerate(MASKS)])
    if why == "all around it is restless":
        frames[:, :, 120:] = np.where(walker[..., None], frames, spray(T, H, W))[:, :, 120:]
    assert disturbed_region(frames[:count], masks[:count], plane(0)[: count - 1], flow_of(walker[:count])) is None


def test_there_is_no_region_if_the_ground_moves_off_its_plane() -> None:
    frames, walker = scene()
    flow = flow_of(walker)
    flow[:, :, 120:, 1] = 1
    assert disturbed_region(frames, MASKS, plane(0), flow) is None


@pytest.mark.parametrize(("over_the_ground", "passes"), [(0.05, False), (0.5, True)])
def test_beside_an_object_what_moves_almost_with_the_ground_does_not_pass(over_the_ground: float, passes: bool) -> None:
    frames, walker = scene(camera=1)
    flow = plane(1) + flow_of(walker, over_the_ground)
    assert (disturbed_region(frames, WIDE, plane(1), flow, outlined=True) is not None) == passes


def test_an_object_that_goes_on_over_the_ground_has_no_region() -> None:
    frames, walker = scene(camera=1)
    assert disturbed_region(frames, MASKS, plane(1), plane(1) + flow_of(walker), outlined=True) is None


def test_no_part_stays_of_a_thing_that_rests_in_most_frames_and_is_then_lifted() -> None:
    frames, thing = np.full((T, H, W, 3), np.float32([0.5, 0.8, 0.6])), texture(60 + 4 * T, 20, seed=1)
    for t in range(T):
        lifted = 8 * max(0, t - 26)
        shown = max(0, 60 - lifted)
        frames[t, :shown, 95:115] = (0.6 + 0.4 * thing[lifted : lifted + shown]) * np.float32([1, 0.2, 0.2])
    result = red(inpainted(frames, box_masks(T, H, W, (80, 44, 50, 30))))
    assert result[10, 44:].sum() > 50
    assert not result[38:].any()


@pytest.mark.slow
def test_no_bit_of_her_stays_behind(monkeypatch: pytest.MonkeyPatch) -> None:
    frames, _ = scene(speed=6)
    one_flow = ["layers.on=false", "flow.layers=false", "flow.correction=false"]
    assert not red(inpainted(frames, settings=one_flow))[21:].any()
    monkeypatch.setattr("vidinpaint.stages.propagate.drop_stranded", lambda *_: None)  # layers do without that
    assert red(inpainted(frames, settings=one_flow))[21:].sum() > 200
    assert not red(inpainted(frames, settings=["layers.on=false"]))[21:].any()
    assert not red(inpainted(frames))[21:].any()


@pytest.mark.parametrize("pipeline", ["object_removal", "watermark_removal"])
def test_she_is_seen_while_she_passes(pipeline: str) -> None:
    frames, walker = scene(speed=4)
    assert red(inpainted(frames, pipeline=pipeline))[walker & MASKS].mean() > 0.6


@pytest.mark.slow
def test_windows_with_context_show_her_too() -> None:
    frames, walker = (each[::-1] for each in scene(speed=4))
    shown = red(inpainted(frames, settings=["plan.length=22", "plan.context=12"]))
    assert shown[walker & MASKS].mean() > 0.6
    assert not shown[:10].any()


def test_the_ground_does_not_shine_through_a_part_of_her_that_no_frame_shows() -> None:
    ground = np.repeat(0.5 + 0.5 * texture(H, W)[None], 3, 0)
    frames, masks, rest = ground.copy(), box_masks(3, H, W, (90, 50, 20, 20)), FlowPair.zero(3, H, W)
    frames[:, :, 70:130] = 0.2
    flow, along_lines = replace(rest, with_passing=rest), partial(inpaint_array, Coherence())
    region = dilate(masks, 8)
    show_passers_by(lambda t, box: frames[t][box.slices], masks, region, flow, ground, slice(0, 3), along_lines)
    assert np.abs(ground[masks] - 0.2).max() < 0.01


@pytest.mark.parametrize("why", ["the camera moves on", "no frame is clear of her"])
def test_only_behind_an_object_is_there_a_region_if(why: str) -> None:
    camera, count = (2, T) if why == "the camera moves on" else (0, 16)
    frames, walker = (each[:count] for each in scene(camera=camera))
    masks, ground = WIDE[:count], plane(camera)[: count - 1]
    assert disturbed_region(frames, masks, ground, ground + flow_of(walker), outlined=True) is not None
    assert disturbed_region(frames, masks, ground, ground + flow_of(walker)) is None
