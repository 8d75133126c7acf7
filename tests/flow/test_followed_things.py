"""A sharp thing that a fast camera follows does not come under a mask beside it; all other ways stay open."""

from dataclasses import replace

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan
from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.flow.followed_things import block_followed_things

T, H, W, SPEED = 8, 160, 400, 60
THING, MASKS = box_masks(T, H, W, (230, 70, 18, 18)), box_masks(T, H, W, (155, 55, 50, 50))


def blurred_ground(speed: int) -> np.ndarray:
    return np.stack([cv2.blur(frame, (SPEED // 3, 1)) for frame in pan(T, H, W, speed)])


def with_thing(ground: np.ndarray, where: np.ndarray = THING) -> np.ndarray:
    """It has red and white stripes, which repeat after `SPEED` pixels."""
    stripes = np.float32([(1, 0, 0), (1, 1, 1)])[np.arange(W) // 5 % 2]
    return np.where(where[..., None], stripes, ground)


def ground_flow(speed: int) -> FlowPair:
    forward = np.tile(np.float32([-speed, 0]), (T - 1, H, W, 1))
    return replace(FlowPair.zero(T, H, W), forward=forward, backward=-forward, static=np.zeros(T - 1, bool))


def blocked(flow: FlowPair, frames: np.ndarray) -> np.ndarray:
    """bool (2, T - 1, H, W): forward and backward."""
    block_followed_things(flow, frames, MASKS)
    return np.stack([flow.forward_error, flow.backward_error]) >= NOT_FOLLOWED


def test_ways_end_that_lead_to_it_and_hardly_any_others() -> None:
    for found, shift in zip(blocked(ground_flow(SPEED), with_thing(blurred_ground(SPEED))), (SPEED, -SPEED)):
        assert found[np.roll(THING[1:], shift, 2)].all()
        assert found.sum() < 4 * THING.sum()


def test_flow_that_goes_with_it_is_followed() -> None:
    flow = ground_flow(SPEED)
    flow.forward[THING[1:]] = flow.backward[THING[1:]] = 0
    assert not blocked(flow, with_thing(blurred_ground(SPEED)))[:, THING[1:]].any()


def test_a_sharp_part_of_the_ground_is_followed() -> None:
    on_ground = np.zeros_like(THING)
    for t in range(4):
        on_ground[t, 115:133, 300 - SPEED * t :][:, :18] = True
    assert not blocked(ground_flow(SPEED), with_thing(blurred_ground(SPEED), on_ground)).any()


def test_a_slow_camera_changes_nothing() -> None:
    assert not blocked(ground_flow(5), with_thing(blurred_ground(5))).any()


@pytest.mark.parametrize("is_on", [True, False])
def test_no_second_one_appears_under_the_mask(is_on: bool) -> None:
    truth = np.rint(255 * with_thing(blurred_ground(SPEED))).astype(np.uint8)
    result = vidinpaint.inpaint(truth, MASKS, settings={"flow": {"followed_things": is_on}})
    is_wrong = np.abs(result.astype(int) - truth).max(3) > 60
    assert (is_wrong.sum() < 0.1 * THING.sum()) == is_on
