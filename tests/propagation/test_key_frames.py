"""Where flow leads only to the next frames, further key frames are synthesised, so that no smooth patch remains."""

import numpy as np
import pytest

from tests.propagation.test_propagate import uniform_flow
from tests.scenes import box_masks, texture
from vidinpaint.core.flow_pair import NOT_FOLLOWED
from vidinpaint.propagation.key_frames import key_frames
from vidinpaint.propagation.synthesise import synthesise_remaining

T, H, W = 40, 48, 64
WALL = texture(H, W)


def completed(
    box: tuple[int, int, int, int], reach: int, spacing: int, at_once: int = 1
) -> tuple[list[int], np.ndarray, np.ndarray]:
    """The key frames; which frames show the wall; and the origins. Flow breaks off after every `reach` frames."""
    unknown, flow, keys = box_masks(T, H, W, box), uniform_flow(T, H, W, 0.0), []
    flow.forward_error[reach - 1 :: reach] = flow.backward_error[reach - 1 :: reach] = NOT_FOLLOWED
    pixels = np.where(unknown[..., None], np.float32(0), WALL)

    def inpaint(t: int, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        keys.append(t)
        return WALL

    origin = synthesise_remaining(pixels, unknown, flow, inpaint, spacing=spacing, at_once=at_once)
    return keys, np.abs(pixels - WALL).max((1, 2, 3)) < 0.02, origin[:, box[1], box[0]]


def test_without_further_key_frames_most_frames_are_smooth() -> None:
    keys, sharp, _ = completed((20, 10, 24, 24), reach=5, spacing=0)
    assert (len(keys), sharp.sum()) == (1, 5)


@pytest.mark.parametrize("spacing", [3, 5])
def test_with_them_all_show_the_wall(spacing: int) -> None:
    keys, sharp, origin = completed((20, 10, 24, 24), reach=5, spacing=spacing)
    assert sharp.all()
    assert np.diff(sorted(keys[1:])).min() >= spacing
    assert np.array_equal(origin[keys], keys)
    assert np.abs(origin - np.arange(T)).max() < 5


def test_there_are_none_where_one_key_frame_reaches_all() -> None:
    keys, sharp, _ = completed((20, 10, 24, 24), reach=T, spacing=5)
    assert len(keys) == 1
    assert sharp.all()


def test_there_are_none_for_a_stroke_which_a_smooth_fill_hides() -> None:
    assert len(completed((5, 10, 50, 6), reach=5, spacing=5)[0]) == 1


def test_there_is_one_even_if_no_frame_is_preferred_at_all() -> None:
    rounds = key_frames(box_masks(5, H, W, (20, 10, 24, 24)), uniform_flow(5, H, W, 0.0), np.zeros(5))
    assert next(rounds) == [2]


def test_several_at_once_give_the_same() -> None:
    (keys, *one), (other_keys, *other) = (completed((20, 10, 24, 24), 5, 5, at_once) for at_once in (1, 3))
    assert sorted(keys) == sorted(other_keys)
    assert np.array_equal(one, other)


@pytest.mark.parametrize(("reach", "rounds"), [(10, 1), (20, 3)])
def test_in_a_long_window_one_that_reaches_far_is_followed_by_single_ones(reach: int, rounds: int) -> None:
    unknown, count = box_masks(120, H, W, (20, 10, 24, 24)), 0
    for (key,) in key_frames(unknown, uniform_flow(120, H, W, 0.0)):
        unknown[key - key % reach :][:reach] = False
        count += 1
    assert count == rounds
