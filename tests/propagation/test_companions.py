"""The ground under a smear is found, and only the surroundings of a lasting companion may change."""

import numpy as np
import pytest

from tests.scenes import box_masks, pan, reading, spray, texture
from vidinpaint.core.canvas import Canvas
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.propagation.companions.choices import Draft
from vidinpaint.propagation.companions.ground import GroundViews
from vidinpaint.propagation.companions.nearness import companion_nearness
from vidinpaint.propagation.companions.separate import separate_companions
from vidinpaint.propagation.companions.solidity import are_solid

T, H, W, PAN = 16, 121, 203, 4
TRUTH = pan(T, H, W, PAN).clip(0, 1)
MASKS, COMPANION = box_masks(T, H, W, (90, 50, 24, 24)), box_masks(T, H, W, (70, 6, 64, 44))
SMEARED = np.where((MASKS | COMPANION)[..., None], texture(H, W, 5) / 2, TRUTH)


def _flow(step: int) -> FlowPair:
    """The camera follows the companion."""
    flow = FlowPair.zero(*MASKS[:, ::step, ::step].shape)
    flow.forward[~COMPANION[1:, ::step, ::step]] = -PAN / step, 0
    flow.static[:] = False
    return flow.scaled(step)


@pytest.mark.parametrize("step", [1, 2])
def test_plates_show_the_ground_that_the_camera_has_passed(step: int) -> None:
    box = Box(90, 52, 24, 20)
    for plate in GroundViews(SMEARED, MASKS, _flow(step)).plates(8, box)[:2]:
        assert plate.views.all()
        assert np.abs(plate.pixels - TRUTH[8, *box.slices]).mean() < 0.01


@pytest.mark.parametrize("step", [1, 2])
def test_spray_is_no_companion(step: int) -> None:
    flow, sprayed = _flow(step), np.where(COMPANION[..., None], spray(4 * T, H, W)[::4], TRUTH)
    assert are_solid(SMEARED, MASKS, flow, GroundViews(SMEARED, MASKS, flow))
    assert not are_solid(sprayed, MASKS, flow, GroundViews(sprayed, MASKS, flow))


def test_only_what_is_large_touches_the_mask_and_lasts_is_a_companion() -> None:
    nearness = companion_nearness(COMPANION, MASKS, 1)
    assert nearness[MASKS].min() == 1
    assert not nearness[:, 100:].any()
    small, once = box_masks(T, H, W, (90, 40, 10, 10)), COMPANION & (np.arange(T) == 8)[:, None, None]
    for moving in small, once, np.roll(COMPANION, 60, 2):
        assert not companion_nearness(moving, MASKS, 1).any()


@pytest.mark.parametrize(("step", "block"), [(1, 1), (1, 3), (2, 2)])
def test_hidden_pixels_of_the_clip_are_never_read_and_only_written_ones_change(step: int, block: int) -> None:
    def separated(colour: float) -> np.ndarray:
        canvas, clip = Canvas(SMEARED.copy(), MASKS.view(np.uint8)), np.where(MASKS[..., None], colour, SMEARED)
        separate_companions(Draft(canvas, _flow(step), reading(clip), MASKS, MASKS), block)
        return canvas.pixels

    result = separated(0.0)
    assert np.array_equal(result, separated(1.0))
    assert np.array_equal(result[~MASKS], SMEARED[~MASKS])
    assert np.abs(result - TRUTH)[MASKS].mean() < np.abs(SMEARED - TRUTH)[MASKS].mean()
