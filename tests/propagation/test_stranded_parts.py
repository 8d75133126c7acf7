"""A part of a passer-by does not stay under a mask; what really stops there, or belongs to the ground, does."""

from dataclasses import replace

import numpy as np
import pytest

from tests.propagation.test_propagate import uniform_flow
from tests.scenes import box_masks
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.propagation.full_size_luma import NO_LUMA
from vidinpaint.propagation.propagate import LENIENT, propagate_once
from vidinpaint.propagation.stranded_parts import drop_stranded

T, H, W, JOINED = 12, 80, 120, 3
MASKS = box_masks(T, H, W, (30, 20, 60, 40))
RESTING = uniform_flow(T, H, W, 0.0)
PART = np.s_[34:46, 36:48]


def propagated(joined: int = JOINED) -> tuple[np.ndarray, np.ndarray]:
    """Pixels and unknown ones: a wall, and a dark part in the mask that reaches out of it in the first frames."""
    pixels, unknown = np.full((T, H, W, 3), 0.8, np.float32), MASKS.copy()
    unknown[:, 30:50, :48] = False
    pixels[:, *PART] = pixels[:joined, 34:46, :36] = 0.1
    return pixels, unknown


def dropped(pixels: np.ndarray, unknown: np.ndarray, flow: FlowPair = RESTING) -> np.ndarray:
    after = unknown.copy()
    drop_stranded(pixels, MASKS, after, flow, np.zeros(MASKS.shape, np.uint8))
    return np.asarray(after & ~unknown)


@pytest.mark.parametrize("step", [1, 2])
def test_a_part_goes_when_its_thing_has_gone(step: int) -> None:
    gone = dropped(*propagated(), replace(uniform_flow(T, H // step, W // step, 0.0), step=step))
    assert gone[JOINED:, *PART].all()
    assert not gone[:JOINED].any()
    assert not gone[~MASKS].any()


def test_it_does_not_come_back_from_the_frames_in_which_it_stays() -> None:
    (pixels, unknown), strain = propagated(), np.zeros(MASKS.shape, np.uint8)
    luma = np.ones((T, 2 * H, 2 * W), np.int16)
    drop_stranded(pixels, MASKS, unknown, RESTING, strain, luma)
    propagate_once(pixels, unknown, RESTING, LENIENT, strain=strain)
    assert unknown[JOINED:, *PART].all()
    assert (luma[JOINED:, ::2, ::2][:, *PART] == NO_LUMA).all()


def test_a_thing_that_stops_and_reaches_out_of_the_mask_stays() -> None:
    assert not dropped(*propagated(joined=T)).any()


def test_a_detail_amid_what_was_found_stays() -> None:
    pixels, unknown = propagated()
    unknown[..., :60] = False
    assert not dropped(pixels, unknown).any()


def test_ground_that_a_slow_camera_has_shown_stays() -> None:
    flow = uniform_flow(T, H, W, 0.0)
    flow.forward[:JOINED, ..., 0] = 8
    pixels, unknown = propagated(joined=0)
    assert dropped(pixels, unknown).any()
    assert not dropped(pixels, unknown, flow).any()


def test_a_thing_that_moves_stays() -> None:
    flow = uniform_flow(T, H, W, 0.0)
    flow.forward[:, *PART, 0] = 2
    assert not dropped(*propagated(), flow).any()
