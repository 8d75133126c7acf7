"""What jumps under a mask is evened out along the flow; what is steady, and all that is known, stays as it is."""

from dataclasses import replace

import numpy as np
import pytest

from tests.scenes import box_masks, pan, psnr
from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.propagation.flicker import reduce_flicker

T, H, W, SPEED = 9, 48, 64, 2
MASKS = box_masks(T, H, W, (36, 12, 28, 20))  # up to the right border, which the flow crosses
TRUTH = pan(T, H, W, SPEED)
MIDDLE = MASKS & (np.arange(T) == 4)[:, None, None]


def motion(step: int = 1) -> FlowPair:
    flow = FlowPair.zero(T, H // step, W // step)
    flow.forward[..., 0], flow.backward[..., 0] = -SPEED / step, SPEED / step
    return replace(flow, static=np.zeros(T - 1, bool)).scaled(step)


def reduced(frames: np.ndarray, flow: FlowPair) -> np.ndarray:
    result = frames.copy()
    reduce_flicker(result, MASKS, flow)
    return result


def with_flash() -> np.ndarray:
    return np.where(MIDDLE[..., None], np.float32(0.5) * TRUTH, TRUTH)


@pytest.mark.parametrize("step", [1, 2])
def test_a_frame_with_another_source_is_drawn_to_its_neighbours(step: int) -> None:
    frames = with_flash()
    result = reduced(frames, motion(step))
    assert psnr(result, TRUTH, MIDDLE) > psnr(frames, TRUTH, MIDDLE) + 6
    assert psnr(result, TRUTH, MASKS) > psnr(frames, TRUTH, MASKS) + 3
    assert np.array_equal(result[~MASKS], frames[~MASKS])
    assert np.array_equal(result[[0, -1]], frames[[0, -1]])


def test_what_is_steady_stays_exactly() -> None:
    assert np.array_equal(reduced(TRUTH, motion()), TRUTH)


def test_grain_like_that_around_the_mask_stays() -> None:
    grainy = np.clip(TRUTH + np.random.default_rng(0).normal(0, 0.04, TRUTH.shape), 0, 1).astype(np.float32)
    assert (reduced(grainy, motion()) - TRUTH)[MASKS].std() > 0.97 * (grainy - TRUTH)[MASKS].std()


def test_a_frame_that_repeats_its_neighbour_stays() -> None:
    flow, frames = replace(motion(), static=np.arange(T - 1) == 4), with_flash()
    assert np.array_equal(reduced(frames, flow)[4:6], frames[4:6])


@pytest.mark.parametrize("step", [1, 2])
def test_nothing_is_spread_across_a_local_cut(step: int) -> None:
    frames = np.where((MASKS & (np.arange(T) > 4)[:, None, None])[..., None], np.float32(0.5) * TRUTH, TRUTH)
    flow = motion(step)
    assert not np.array_equal(reduced(frames, flow)[4], frames[4])
    flow.forward_error[4] = flow.backward_error[4] = NOT_FOLLOWED
    assert np.array_equal(reduced(frames, flow)[4], frames[4])


def test_inconsistent_flow_leaves_no_ghost_of_another_frame() -> None:
    flow, frames = motion(), with_flash()
    ghost = np.abs(reduced(frames, flow) - frames)[3].sum()
    flow.forward_error[3] = 30
    assert np.abs(reduced(frames, flow) - frames)[3].sum() < 0.2 * ghost


def test_a_correction_does_not_draw_the_outline_of_the_mask() -> None:
    frames = np.full_like(TRUTH, 0.6)
    frames[4, 18:26] = 0.2  # something darts through the mask and its surroundings
    row = reduced(frames, motion())[4, 22, :50, 0]
    assert np.abs(np.diff(row)).max() < 0.5 * np.ptp(row)


def test_a_large_correction_does_not_draw_the_outline_of_the_mask() -> None:
    """One frame is dark, also around the middle of a side of its mask, as if something passed."""
    frames = np.full_like(TRUTH, 0.8)
    frames[4, 16:28, 28:50] = 0.1
    still = replace(FlowPair.zero(T, H, W), static=np.zeros(T - 1, bool))
    across = reduced(frames, still)[4, 22, 30:42, 0]
    assert across[-1] > across[0] + 0.01
    assert np.abs(np.diff(across)).max() < 8 / 255  # within four pixels, it would be 40
