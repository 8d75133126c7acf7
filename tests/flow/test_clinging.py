"""The background's plane takes the place of completed flow only where something travels along beside the masks."""

import numpy as np
import pytest

from tests.scenes import box_masks, pan, texture
from vidinpaint.flow.clinging import anything_clings
from vidinpaint.flow.estimate import first_flow
from vidinpaint.flow.masked_dis import MaskedDis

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
    flow = first_flow(MaskedDis(), frames, MASKS).background
    assert flow.background == has_shadow
    assert np.abs(flow.forward - PLANE)[MASKS[1:]].mean() < 0.2


@pytest.mark.parametrize(("speed", "clings"), [(0, True), (-1.5, True), (-2.8, False), (-6, False), (4, False)])
def test_what_goes_another_way_does_not_cling(speed: float, clings: bool) -> None:
    flow = PLANE.copy()
    flow[*BELOW, 0] = speed
    assert anything_clings(flow, PLANE, MASKS, NEVER) == clings


@pytest.mark.parametrize("masked", [False, True])
def test_nothing_clings_to_masks_without_a_border(masked: bool) -> None:
    assert not anything_clings(0 * PLANE, PLANE, np.full_like(MASKS, masked), NEVER)
