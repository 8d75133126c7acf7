"""Where the light has changed all around a mask, its inside follows; an error at one place stays there."""

from dataclasses import replace

import numpy as np
import pytest

from tests.propagation.test_propagate import uniform_flow
from tests.scenes import box_masks, texture
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.propagate import propagate, propagate_once

H, W = 140, 200
MASKS = box_masks(3, H, W, (40, 30, 120, 80)) & np.array([False, True, False])[:, None, None]
WALL = np.repeat(0.3 + 0.2 * texture(H, W)[None], 3, 0)


@pytest.mark.parametrize(("background", "frames"), [(False, 2), (True, 2), (False, 3)])
def test_a_red_lamp_shines_through_the_mask(background: bool, frames: int) -> None:
    """With three frames it is a flash; beside an object, that is not told from its fringe."""
    truth, unknown = WALL[:frames].copy(), MASKS[:frames].copy()
    truth[1, ..., 0] += np.linspace(0.1, 0.3, W)
    pixels = truth * ~unknown[..., None]
    propagate(pixels, unknown, replace(uniform_flow(frames, H, W, 0.0), background=background))
    assert not unknown.any()
    assert np.abs(pixels - truth).max() < 0.05


@pytest.mark.parametrize(("light", "bleed"), [(0.0, 0.02), (0.1, 0.0)])
def test_a_colour_that_has_bled_from_a_subtitle_does_not_spread_but_a_lamp_does(light: float, bleed: float) -> None:
    truth = WALL[:2].copy()
    truth[1, ..., 0] += light
    truth[1, ..., 1] += light / 2
    pixels = truth * ~MASKS[:2, ..., None]
    pixels[1, dilate(MASKS[1], 3)] += np.float32([bleed, -bleed / 2, 0])
    propagate_once(pixels, MASKS[:2].copy(), uniform_flow(2, H, W, 0.0), 1.0, bleeds=True)
    assert np.abs(pixels - truth)[MASKS[:2]].mean(0).max() < (0.01 if light else 0.004)


def test_a_stain_at_one_side_does_not_reach_the_middle() -> None:
    pixels = WALL[:2] * ~MASKS[:2, ..., None]
    pixels[1, 110:, 70:130] -= 0.2
    propagate_once(pixels, MASKS[:2].copy(), uniform_flow(2, H, W, 0.0), 1.0)
    assert np.abs(pixels[1] - WALL[1])[:70].max() < 0.015
