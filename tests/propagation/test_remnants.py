"""Of small things beside a mask, only those are remnants that nothing shows to be a part of the scene."""

import numpy as np
import pytest

from tests.scenes import texture
from vidinpaint.core.window import Box
from vidinpaint.numerics.affine import translation
from vidinpaint.propagation.remnants.empty_ground import EmptyGround, colours_of, packed_frame
from vidinpaint.propagation.remnants.find import Removed, find_remnants

T, H, W = 20, 240, 320
TIME, Y, X = np.ogrid[:T, :H, :W]
GROUND = 0.4 + 0.1 * texture(H, W, 3)


def disc(y: float | np.ndarray, radius: float) -> np.ndarray:
    return np.hypot(X - 90 - 6 * TIME, Y - y) <= radius


MASKS = disc(120, 40)
REMOVED = Removed(np.array([(90 + 6 * t, 120) for t in range(T)]), 5000, H * W)
BRIEFLY = TIME < 5  # too short to tell that it is carried


def ground_with(light: np.ndarray, speed: float = 0) -> EmptyGround:
    frames = (GROUND + light[..., None]).astype(np.float32)
    places = np.stack([translation(speed * t, 0) for t in range(T)])
    return EmptyGround(np.stack([packed_frame(*one, True) for one in zip(frames, MASKS)]), places)


def frames_with_remnants(light: np.ndarray, frames: int = T) -> list[int]:
    return [spot.t for spot in find_remnants(ground_with(light), range(frames), REMOVED)]


def test_what_is_carried_may_be_larger() -> None:
    assert frames_with_remnants(0.3 * disc(73, 8)) == [*range(T)]


@pytest.mark.parametrize("y", [77, 120])
def test_a_small_thing_beside_or_under_the_mask_is_one(y: int) -> None:
    assert frames_with_remnants(0.3 * disc(y, 4) * BRIEFLY) == [*range(5)]


OTHERS = {
    "nothing": 0 * MASKS,
    "a change of exposure": 0.01 * TIME + 0 * MASKS,
    "a ball that flies past": 0.3 * disc(40 + 8 * TIME, 4),
    "somebody far behind the object": 0.3 * disc(73, 8) * BRIEFLY,
    "a companion": 0.3 * disc(68, 14),
    "one of several fish": 0.3 * (disc(77, 4) & BRIEFLY | disc(185, 4)),
}


@pytest.mark.parametrize("name", OTHERS)
def test_other_things_are_none(name: str) -> None:
    assert not frames_with_remnants(OTHERS[name])


def test_nor_is_what_leaves_the_mask_after_the_window() -> None:
    assert not frames_with_remnants(0.3 * disc(np.where(TIME < 4, 77, 55), 4), frames=4)


def test_a_place_that_no_other_frame_shows_is_as_it_is() -> None:
    ground = ground_with(0.3 * disc(77, 4), speed=W)
    assert np.array_equal(ground.plate(5, Box(0, 0, W, H)), colours_of(ground.frames[5]))
