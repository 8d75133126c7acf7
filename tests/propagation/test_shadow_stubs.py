"""The short shadow of somebody who stands is found by its looks; other dark things at their feet are not."""

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, texture
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.shadows.stubs import shadow_stubs

T, H, W, REACH = 10, 120, 160, 20
GROUND = np.repeat(0.55 + 0.06 * texture(H, W)[None], T, 0).astype(np.float32)
MASKS = box_masks(T, H, W, (60, 20, 20, 60))
STUB = box_masks(T, H, W, (80, 72, 12, 5))
NOTHING = np.zeros_like(MASKS)


def darkened(where: np.ndarray, gain: float | tuple[float, ...] = 0.6, ground: np.ndarray = GROUND) -> np.ndarray:
    return np.where(where[..., None], ground * np.array(gain, np.float32), ground)


def test_a_stub_is_found_also_in_frames_where_it_is_too_faint() -> None:
    frames = darkened(STUB)
    frames[4:6] = darkened(STUB, 0.93)[4:6]
    found = shadow_stubs(frames, MASKS, NOTHING, REACH)
    assert found[STUB].all()
    assert not found[~dilate(STUB, 4)].any()


OTHERS = {
    "a kerb": darkened(box_masks(T, H, W, (0, 72, W, 5))),
    "a red shoe": darkened(STUB, (0.9, 0.3, 0.3)),
    "something at the height of the head": darkened(np.roll(STUB, -45, 1)),
    "a stone that lies apart": darkened(np.roll(STUB, 5, 2)),
    "a spot in a few frames": darkened(STUB & (np.arange(T) < 3)[:, None, None]),
    "a spot beside a brighter surface": darkened(STUB)
    + np.float32(0.3) * box_masks(T, H, W, (0, 79, W, 41))[..., None],
}


@pytest.mark.parametrize("what", OTHERS)
def test_other_dark_things_stay(what: str) -> None:
    assert not shadow_stubs(OTHERS[what], MASKS, NOTHING, REACH).any()


def test_where_other_frames_show_the_ground_they_decide() -> None:
    assert not shadow_stubs(darkened(STUB), MASKS, ~MASKS, REACH).any()


def test_somebody_who_stands_goes_with_their_shadow() -> None:
    frames = darkened(box_masks(T, H, W, (80, 72, 10, 5)))
    frames[MASKS] = 0.1, 0.2, 0.9
    result = vidinpaint.inpaint(np.rint(255 * frames).astype(np.uint8), MASKS, shadows=True)
    assert np.abs(result - 255 * GROUND).max() < 25  # the shadow is 58 levels deep
