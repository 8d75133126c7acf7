"""Shadows and reflections beside a mask are found whole, and told apart from other dark things."""

import numpy as np
import pytest

from tests.scenes import box_masks, pan
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.shadows.features import ShadowFeatures
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.propagation.shadows.network import EVERY, HINT
from vidinpaint.propagation.shadows.regions import shadow_regions
from vidinpaint.propagation.shadows.search import find_shadows

T, H, W, SPEED = 20, 150, 280, 4
GROUND = pan(T, H, W, SPEED) * np.float32(0.5) + np.float32(0.3)  # the camera follows the object


def box(x: int, y: int, width: int, height: int, speed: int = 0) -> np.ndarray:
    return np.stack([np.roll(one, speed * t, 1) for t, one in enumerate(box_masks(T, H, W, (x, y, width, height)))])


MASKS, SHADOW = box(80, 40, 30, 50), box(80, 90, 44, 12)


def darkened(where: np.ndarray, gain: float = 0.6, ground: np.ndarray = GROUND) -> np.ndarray:
    return np.where(where[..., None], np.float32(gain) * ground, ground)


def found_in(frames: np.ndarray, masks: np.ndarray = MASKS, reach: int = W) -> np.ndarray:
    return find_shadows(frames, masks, Ground.of(frames, masks, np.zeros_like(masks)), H, reach / H, True) & ~masks


@pytest.mark.parametrize("gain", [0.05, 0.5, 0.65, 0.8])
def test_a_shadow_is_found_whole_and_nothing_else(gain: float) -> None:
    found = found_in(darkened(SHADOW, gain))
    assert found[SHADOW].mean() > 0.98
    assert not found[~dilate(SHADOW, 12)].any()


def test_a_long_thin_shadow_is_found_as_far_as_asked() -> None:
    long = np.any([box(100 + 10 * step, 86 + step, 10, 4) for step in range(12)], 0) & ~MASKS
    assert found_in(darkened(long))[long].mean() > 0.98
    assert np.flatnonzero(found_in(darkened(long), reach=30).any((0, 1)))[-1] == 139


def test_the_shadow_of_somebody_who_jumps_need_not_touch_them() -> None:
    apart = box(90, 100, 50, 6)
    assert found_in(darkened(apart))[apart].mean() > 0.98


@pytest.mark.parametrize("colour", [(0.1, 0.1, 0.1), (0.9, 0.2, 0.2), (1, 1, 1)])
def test_a_reflection_is_found(colour: tuple[float, ...]) -> None:
    mirrored = box(82, 90, 26, 40)
    share = np.float32(mirrored * np.linspace(1.3, 0.1, H)[:, None])[..., None]
    assert found_in(GROUND + share * (np.float32(colour) - GROUND))[mirrored].mean() > 0.9


WAVES = np.float32(1 + 0.2 * np.sin(np.arange(H)[:, None] / 2 + np.arange(W) / 9 + np.arange(T)[:, None, None] / 2))
NO_SHADOWS = {
    "clean ground": GROUND,
    "dark ground": darkened(box(0, 80, W, H - 80), 0.1),
    "a kerb": darkened(box(0, 86, W, 6), 0.4),
    "a stain on the ground": darkened(box(130, 88, 40, 10, -SPEED)),
    "the shadow of something else": darkened(box(170, 125, 40, 15, 2)),
    "a companion": np.where(box(120, 35, 24, 56)[..., None], pan(T, H, W, 0.0, seed=5) / 2, GROUND),
    "a passer-by": np.where(box(40, 45, 20, 55, 5)[..., None], np.float32([0.3, 0.1, 0.05]), GROUND),
    "waves": GROUND * WAVES[..., None],
}


@pytest.mark.parametrize("what", NO_SHADOWS)
def test_other_dark_things_stay(what: str) -> None:
    assert not found_in(NO_SHADOWS[what]).any()


def test_without_a_hint_of_a_shadow_few_frames_are_looked_at(monkeypatch: pytest.MonkeyPatch) -> None:
    seen, of_frame = [], ShadowFeatures.of_frame
    monkeypatch.setattr(ShadowFeatures, "of_frame", lambda self, t: seen.append(t) or of_frame(self, t))
    found_in(GROUND)
    assert sorted(seen) == [0, 4, 8, 12, 16, 19]


def test_the_frames_between_those_cannot_make_a_shadow_sure() -> None:
    probabilities = np.ones((T, H // 2, W // 2), np.float32)
    assert shadow_regions(probabilities, MASKS, True).any()
    probabilities[::EVERY] = probabilities[-1] = HINT
    assert not shadow_regions(probabilities, MASKS, True).any()


def test_gaps_in_a_mask_without_a_shadow_stay() -> None:
    assert not found_in(GROUND, MASKS & ~box(92, 70, 6, 20)).any()


def test_a_shadow_does_not_blink_where_somebody_passes_by() -> None:
    walker = box(40, 55, 16, 55, 5)
    found = found_in(np.where(walker[..., None], np.float32([0.6, 0, 0]), darkened(SHADOW, 0.3)))
    assert min(one[shown].mean() for one, shown in zip(found, SHADOW & ~walker)) > 0.95


def test_what_is_under_the_masks_plays_no_part() -> None:
    assert np.array_equal(found_in(darkened(SHADOW)), found_in(darkened(SHADOW | MASKS)))


def test_frames_without_a_mask_stay() -> None:
    found = found_in(darkened(SHADOW), MASKS & (np.arange(T) >= 5)[:, None, None])
    assert found.any((1, 2)).tolist() == [False] * 5 + [True] * 15


@pytest.mark.parametrize("shape", [(2, 1, 1), (2, 3, 201), (3, 141, 5), (2, 33, 47)])
def test_any_size_will_do_also_with_a_frame_that_is_masked_whole(shape: tuple[int, int, int]) -> None:
    masks = np.zeros(shape, bool)
    masks[0] = masks[-1, -1, -1] = True
    assert not found_in(np.full((*shape, 3), 0.5, np.float32), masks).any()
