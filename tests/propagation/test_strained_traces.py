"""Flow that leads gradually from the background to a thing leaves nothing of that thing behind."""

import numpy as np
import pytest

from tests.scenes import box_masks
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.strain import ELASTIC, mean_strain
from vidinpaint.propagation.propagate import LENIENT, propagate, propagate_once
from vidinpaint.propagation.synthesise import synthesise_remaining

T, H, W = 21, 40, 120
BOX = (56, 14, 8, 12)
GROUND, THING = np.float32(0.8), np.float32(0.1)


def stretching(rates: np.ndarray, reach: int = 9) -> FlowPair:
    """Consistent flow that stretches the middle, to a reach in pixels, sideways by a share (T - 1,) in each pair."""
    forward = np.zeros((T - 1, H, W, 2), np.float32)
    forward[..., 0] = rates[:, None, None] * np.clip(np.arange(W) - W / 2, -reach, reach)
    error = np.zeros(forward.shape[:3], np.float32)
    return FlowPair(forward, -forward, error, error.copy(), np.zeros(T - 1, bool))


def scene(shown: dict[int, np.float32]) -> tuple[np.ndarray, np.ndarray]:
    """Plain ground under a box, but for some frames without one, which have their own grey."""
    pixels, unknown = np.full((T, H, W, 3), GROUND), box_masks(T, H, W, BOX)
    for t, grey in shown.items():
        pixels[t], unknown[t] = grey, False
    return pixels, unknown


def wobbling(rate: float) -> FlowPair:
    return stretching(rate * (-1) ** np.arange(T - 1))


@pytest.mark.parametrize(("rate", "reached"), [(0.04, T - 1), (0.18, 4)])
def test_a_colour_gets_no_farther_than_its_strain_allows_in_any_number_of_rounds(rate: float, reached: int) -> None:
    pixels, unknown = scene({0: THING})
    strain = propagate(pixels, unknown, wobbling(rate))
    propagate_once(pixels, unknown, wobbling(rate), LENIENT, strain=strain)
    assert np.flatnonzero(~unknown[:, H // 2, W // 2]).max() == reached


@pytest.mark.parametrize("last", [THING, GROUND])
def test_the_same_colour_from_both_directions_is_trusted_for_longer(last: np.float32) -> None:
    pixels, unknown = scene({0: THING, T - 1: last})
    propagate_once(pixels, unknown, wobbling(0.18), LENIENT, strain=np.zeros(unknown.shape, np.uint8))
    assert unknown[T // 2, H // 2, W // 2] == (last != THING)


@pytest.mark.parametrize(("reach", "arrives"), [(9, False), (W, True)])
def test_strain_of_the_whole_picture_is_the_cameras_and_ends_no_trace(reach: int, arrives: bool) -> None:
    pixels, unknown = scene({0: GROUND})
    propagate(pixels, unknown, stretching(np.full(T - 1, 0.12), reach))
    assert unknown[-1, H // 2, W // 2] != arrives


def test_strain_is_the_same_in_larger_frames() -> None:
    masks = box_masks(T, H, W, BOX)
    assert np.allclose(mean_strain(wobbling(0.2), masks), 0.2 - ELASTIC, atol=1e-5)
    assert np.allclose(mean_strain(wobbling(0.2).scaled(2), masks.repeat(2, 1).repeat(2, 2)), 0.2 - ELASTIC, atol=1e-5)


def key_frames(flow: FlowPair) -> list[int]:
    (pixels, unknown), keys = scene({}), []

    def inpaint(t: int, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        keys.append(t)
        return np.full_like(image, GROUND)

    pixels[unknown] = 0
    synthesise_remaining(pixels, unknown, flow, inpaint, strain=np.zeros(unknown.shape, np.uint8))
    assert np.allclose(pixels, GROUND, atol=1e-3)
    return keys


def test_the_first_key_frame_is_one_in_which_nothing_passes() -> None:
    assert key_frames(wobbling(0.0)) == [T // 2]
    assert key_frames(stretching(0.3 * (np.arange(T - 1) < 14)))[0] > 14


def test_key_frames_end_where_they_fill_nothing_but_themselves() -> None:
    assert len(key_frames(wobbling(3.0))) == 1


@pytest.mark.parametrize(("nearness", "first_row"), [(0.002, 160), (0.004, 185)])
def test_a_road_that_goes_away_is_followed_though_it_shrinks_and_slows(nearness: float, first_row: int) -> None:
    """Above it, most of the picture rests. It came in at row 200; with one strain for all rows, it got to 193."""
    count, horizon = 24, 140
    centred = np.dstack([*np.mgrid[-horizon:110, -96:96][::-1]]).astype(np.float32)
    depth = nearness * np.maximum(centred[..., 1:], 0)
    forward, backward = (np.stack([centred / (1 + way * depth) - centred] * (count - 1)) for way in (1, -1))
    error = np.zeros(forward.shape[:3], np.float32)
    unknown = box_masks(count, 250, 192, (40, horizon, 112, 60))
    pixels = np.full((*unknown.shape, 3), GROUND)
    propagate(pixels, unknown, FlowPair(forward, backward, error, error, np.zeros(count - 1, bool)))
    assert not unknown[-1, first_row:, 96].any()
