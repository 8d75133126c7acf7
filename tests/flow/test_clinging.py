"""The background's plane takes the place of completed flow only where something travels along beside the masks."""

from types import SimpleNamespace

import numpy as np
import pytest

from tests.scenes import box_masks, pan, texture
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.flow.clinging import leave_out_clinging, much_clings
from vidinpaint.flow.estimate import first_flow
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.masks.fit import MaskFit
from vidinpaint.stages.flow import EstimateFlow

T, H, W, CAMERA = 6, 120, 200, 3
MASKS = box_masks(T, H, W, (60, 30, 80, 50))  # of an object that the camera follows
PLANE = np.full((T - 1, H, W, 2), (-CAMERA, 0), np.float32)
BELOW = np.s_[:, 80:92, 60:140]
NEVER = np.zeros(T - 1, bool)


@pytest.mark.parametrize("has_shadow", [False, True])
def test_only_beside_a_shadow_is_the_plane_used(has_shadow: bool) -> None:
    frames = pan(T, H, W, CAMERA)
    if has_shadow:
        frames[BELOW] = 0.5 * texture(12, 80, seed=1)
    flow = first_flow(MaskedDis(), frames, MASKS, corrects=True).background
    assert flow.background == has_shadow
    assert np.abs(flow.forward - PLANE)[MASKS[1:]].mean() < 0.2


def test_without_the_correcting_network_the_plane_is_used_beside_a_clean_border_too() -> None:
    assert first_flow(MaskedDis(), pan(T, H, W, CAMERA), MASKS).background.background


@pytest.mark.parametrize(("speed", "clings"), [(0, True), (-1.5, True), (-2.8, False), (-6, False), (4, False)])
def test_what_goes_another_way_does_not_cling(speed: float, clings: bool) -> None:
    flow = PLANE.copy()
    flow[*BELOW, 0] = speed
    assert much_clings(flow, PLANE, MASKS, NEVER) == clings


@pytest.mark.parametrize("masked", [False, True])
def test_nothing_clings_to_masks_without_a_border(masked: bool) -> None:
    assert not much_clings(0 * PLANE, PLANE, np.full_like(MASKS, masked), NEVER)


@pytest.mark.parametrize(("width", "left_out"), [(8, True), (60, False)])
def test_only_a_small_part_is_left_out_of_the_flow(width: int, left_out: bool) -> None:
    flow = PLANE.copy()
    flow[:, 64:84, 70 : 70 + width] = 0
    before = flow.copy()
    leave_out_clinging(flow, PLANE, MASKS[:-1], MASKS[1:])
    assert np.allclose(flow, PLANE if left_out else before)


def test_beside_an_object_a_missed_part_does_not_bend_the_ground_and_sources_are_doubted() -> None:
    frames, masks = 0.5 + 0.15 * pan(T, H, W, CAMERA), box_masks(T, H, W, (30, 15, 140, 75))
    frames[:, 90:93, 100:103], masks[::2, 14, 100] = 0, True
    canvas, size = Canvas(frames, masks * np.uint8(Source.UNFILLED)), SimpleNamespace(width=W, height=H)
    bent, flow = (EstimateFlow()(size, MaskFit(follows=outlined), canvas) for outlined in (False, True))  # type: ignore[arg-type]
    assert (bent.background, flow.background) == (False, True)
    assert np.abs(flow.forward - PLANE)[masks[1:]].max() < np.abs(bent.forward - PLANE)[masks[1:]].max() / 2


@pytest.mark.parametrize(("frames", "spoilt"), [(1, False), (6, True)])
def test_a_shadow_for_a_while_counts_in_a_long_window(frames: int, spoilt: bool) -> None:
    plane, masks = PLANE[:1].repeat(80, 0), MASKS[:1].repeat(81, 0)
    flow = plane.copy()
    flow[40 : 40 + frames][BELOW] = 0
    assert much_clings(flow, plane, masks, np.zeros(80, bool)) == spoilt


@pytest.mark.parametrize(("camera", "plane"), [(16, False), (24, True)])
def test_the_plane_is_used_in_a_whip_pan(camera: int, plane: bool) -> None:
    masks = box_masks(3, 240, 400, (160, 90, 80, 50))
    assert first_flow(MaskedDis(), pan(3, 240, 400, camera), masks, corrects=True).background.background == plane
