"""Objects are followed in both directions, lost and found again; keys are kept exactly; cuts end it."""

import cv2
import numpy as np
import pytest

from tests.tracking.scenes import HEIGHT, RADIUS, WIDTH, flying_ball, footage, similarity
from vidinpaint.core.window import Box
from vidinpaint.tracking import object_in_box
from vidinpaint.tracking.object_in_box import ObjectInBox
from vidinpaint.tracking.track import KeyMask, track

pytestmark = pytest.mark.usefixtures("remembering_networks")

ACROSS = [(30 + 8 * t, 45 + 3 * t) for t in range(12)]


def masks_of(frames: np.ndarray, *keys: KeyMask, shots: tuple[tuple[int, int], ...] = ()) -> dict[int, np.ndarray]:
    return dict(track(footage(frames, shots), keys))


@pytest.mark.parametrize("key", [pytest.param(0, marks=pytest.mark.slow), 6, pytest.param(11, marks=pytest.mark.slow)])
def test_an_object_is_followed_from_any_frame(key: int) -> None:
    frames, truth = flying_ball(ACROSS)
    found = masks_of(frames, KeyMask(key, truth[key]))
    assert list(found) == list(range(12))
    assert min(similarity(found[t], truth[t]) for t in range(12)) > 0.8


def test_a_small_object_in_a_large_frame_is_followed_to_its_edge() -> None:
    frames, truth = flying_ball(ACROSS[:5])
    around = (0, 0), (300, 300), (550, 550)
    frames, truth = np.pad(frames, (*around, (0, 0)), "edge"), np.pad(truth, around)
    found = masks_of(frames, KeyMask(0, truth[0]))
    assert min(similarity(found[t], truth[t]) for t in range(5)) > 0.88


@pytest.mark.parametrize("marked", [np.s_[:1, :1], np.s_[:, :], np.s_[-1:]], ids=["a pixel", "everything", "a row"])
@pytest.mark.filterwarnings("error::RuntimeWarning")
def test_odd_keys_in_plain_frames_are_no_error(marked: tuple[slice, ...]) -> None:
    key = np.zeros((20, 30), bool)
    key[marked] = True
    found = masks_of(np.zeros((2, 20, 30, 3), np.uint8), KeyMask(0, key))
    assert found[1].shape == key.shape


def test_key_masks_are_kept_as_they_are() -> None:
    frames, truth = flying_ball(ACROSS)
    keys = [
        KeyMask(frame, truth[frame] & (np.random.default_rng(frame).random(truth[0].shape) > 0.1)) for frame in (2, 9)
    ]
    found = masks_of(frames, *keys)
    for key in keys:
        np.testing.assert_array_equal(found[key.frame], key.mask)
    assert min(similarity(found[t], truth[t]) for t in range(12) if t not in (2, 9)) > 0.6


@pytest.mark.slow
def test_an_object_that_leaves_the_frame_is_lost_and_found_again() -> None:
    away = (-3 * RADIUS, 60)
    frames, truth = flying_ball([(50 - 9 * t, 60) for t in range(8)] + [away] * 3 + [(9 * t - 4, 60) for t in range(7)])
    found = masks_of(frames, KeyMask(0, truth[0]))
    assert not any(found[t].any() for t in range(8, 11))
    assert similarity(found[17], truth[17]) > 0.6


@pytest.mark.slow
def test_an_object_that_returns_elsewhere_is_found_again() -> None:
    """It leaves at the left, and comes back at the right."""
    away = (-3 * RADIUS, 60)
    frames, truth = flying_ball(
        [(50 - 9 * t, 60) for t in range(8)] + [away] * 5 + [(WIDTH + RADIUS - 7 * t, 40) for t in range(14)]
    )
    found = masks_of(frames, KeyMask(0, truth[0]))
    assert not any(found[t].any() for t in range(8, 13))
    assert min(similarity(found[t], truth[t]) for t in range(19, 27)) > 0.6  # also before it was recognised


@pytest.mark.slow
def test_something_else_that_comes_instead_is_not_the_object() -> None:
    away = (-3 * RADIUS, 60)
    frames, truth = flying_ball([(50 - 9 * t, 60) for t in range(8)] + [away] * 12)
    for t in range(10, 20):
        cv2.rectangle(frames[t], (150 - 6 * t, 30), (190 - 6 * t, 70), (40, 90, 200), -1)
    found = masks_of(frames, KeyMask(0, truth[0]))
    assert not any(found[t].any() for t in range(8, 20))


@pytest.mark.slow
def test_its_twin_that_was_there_all_the_time_is_not_followed_when_it_has_left() -> None:
    frames, truth = flying_ball([(50 - 9 * t, 60) for t in range(18)])
    with_twin, twin = flying_ball([(140 - t, 50) for t in range(18)])
    frames[twin] = with_twin[twin]
    found = masks_of(frames, KeyMask(0, truth[0]))
    assert similarity(found[3], truth[3]) > 0.7
    assert not any(found[t].any() for t in range(9, 18))


@pytest.mark.slow
def test_something_alike_that_touches_it_is_not_added() -> None:
    frames, truth = flying_ball([(60 + 2 * t, 45) for t in range(24)])
    for t in range(24):
        other = cv2.ellipse(np.zeros((HEIGHT, WIDTH), np.uint8), (190 - 9 * t, 85), (24, 26), 0, 0, 360, 1, -1) > 0
        frames[t][other] = 200, 120, 60
        truth[t] &= ~other
    found = masks_of(frames, KeyMask(0, truth[0]))
    assert min(similarity(found[t], truth[t]) for t in range(24)) > 0.7


@pytest.mark.slow
def test_it_is_found_after_cuts_where_it_is_seen() -> None:
    frames, truth = flying_ball(ACROSS)
    other, _ = flying_ball([(-3 * RADIUS, 60)] * 6)
    cut = np.concatenate([frames[:6], other[:, ::-1], frames[6:, :, ::-1]])
    found = masks_of(cut, KeyMask(2, truth[2]), shots=((0, 6), (6, 12), (12, 18)))
    assert list(found) == [*range(6), *range(12, 18)]
    assert min(similarity(found[t + 6], truth[t, :, ::-1]) for t in range(6, 12)) > 0.6


def test_the_object_in_a_box_is_found_to_its_edge() -> None:
    frames, truth = flying_ball(ACROSS)
    (x, y), side = ACROSS[3], 2 * RADIUS + 4
    found = ObjectInBox()(frames[3], Box(x - RADIUS - 2, y - RADIUS - 2, side, side))
    assert similarity(found, truth[3]) > 0.8


@pytest.mark.slow
def test_an_object_in_haze_is_found_to_its_edge() -> None:
    frames, truth = flying_ball([(54, 54)])
    under_water = np.uint8(0.1 * frames[0] + (20, 90, 200))
    assert similarity(ObjectInBox()(under_water, Box(35, 35, 38, 38)), truth[0]) > 0.9


def test_a_faint_speck_is_not_taken_for_the_object(monkeypatch: pytest.MonkeyPatch) -> None:
    """What the network answers for dark footage; the rest of the object stayed."""
    frames, truth = flying_ball([(54, 54)])
    speck = np.zeros((38, 38), np.float32)
    speck[8:14, 16:22] = 0.3
    monkeypatch.setattr(ObjectInBox, "_view", lambda *_: speck)
    monkeypatch.setattr(object_in_box, "LOOKS", 0.5)  # a drawn ball differs more from its ground than real things do
    assert ObjectInBox()(frames[0], Box(35, 35, 38, 38))[truth[0]].mean() > 0.5


def test_a_cap_that_the_network_misses_is_told_by_the_box(monkeypatch: pytest.MonkeyPatch) -> None:
    frames, truth = flying_ball([(54, 64)])
    box = Box(35, 35, 38, 48)
    frames[0, 36:49, 47:61] = 0, 170, 200
    monkeypatch.setattr(ObjectInBox, "_view", lambda *_: truth[0][box.slices].astype(np.float32))
    monkeypatch.setattr(ObjectInBox, "_only_inside", lambda *arguments: arguments[-1])
    assert ObjectInBox()(frames[0], box)[36:47, 47:61].mean() > 0.9


@pytest.mark.slow
def test_a_box_in_which_nothing_stands_out_gives_an_ellipse() -> None:
    found = ObjectInBox()(np.full((HEIGHT, WIDTH, 3), 90, np.uint8), Box(40, 30, 40, 20))
    assert 0.5 < found[30:50, 40:80].mean() <= 1
    assert found.sum() == found[30:50, 40:80].sum()
