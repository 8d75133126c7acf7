"""The result meets the pixels that are seen beside the mask, although these were replaced while it was made."""

import numpy as np
import pytest

from tests.scenes import box_masks, reading, texture
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.replaced_surroundings import meet_surroundings

MASKS = box_masks(1, 60, 80, (20, 15, 40, 30))
FRAMES = 0.3 + 0.4 * texture(60, 80)[None]


@pytest.mark.parametrize("step", [-0.04, 0.04, 0.2, -0.12], ids=["darker", "brighter", "smoke", "faint shadow"])
def test_a_faint_step_is_closed(step: float) -> None:
    pixels = FRAMES - np.float32(step)
    meet_surroundings(pixels, reading(np.where(MASKS[..., None], np.float32(np.nan), FRAMES)), MASKS)
    assert np.abs(pixels - FRAMES)[0, 15, 20:60].max() < abs(step) / 8
    assert np.abs(pixels - FRAMES)[0, 13:15, 20:60].max() < abs(step) / 8  # or a later stage would close it again
    far = ~dilate(MASKS, 2, "square")
    assert np.array_equal(pixels[far], FRAMES[far] - np.float32(step))


def test_the_step_to_pixels_that_were_doubted_but_not_replaced_is_closed() -> None:
    frames = np.full_like(FRAMES, 0.5)
    pixels = frames - np.float32(0.05) * MASKS[..., None]
    meet_surroundings(pixels, reading(frames), MASKS, ~MASKS)
    assert np.abs(pixels - frames)[0, 15, 20:60].max() < 0.005


@pytest.mark.parametrize("darkened", [0.0, 0.2])
def test_neither_edges_nor_a_shadow_beside_the_mask_spread(darkened: float) -> None:
    pixels = FRAMES.copy()
    meet_surroundings(pixels, reading(FRAMES - np.float32(darkened)), MASKS)
    assert np.array_equal(pixels, FRAMES)
