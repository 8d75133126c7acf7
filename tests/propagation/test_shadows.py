"""Shadows beside a mask: found whole, told apart from other things beside it, and removed with the object."""

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.shadows.darkened import lying_under, mistaken_shadows, shadows, thinnest_shadows
from vidinpaint.propagation.shadows.same_colour import of_same_colour

T, H, W = 12, 120, 160
GROUND = pan(T, H, W, 0.0) * np.float32(0.8) + np.float32(0.2)
MASKS = box_masks(T, H, W, (60, 30, 30, 30))
SHADOW = box_masks(T, H, W, (60, 60, 44, 16))
NOTHING = np.zeros_like(MASKS)


def seen_around(masks: np.ndarray) -> np.ndarray:
    """What other frames show: all but the middle of the mask."""
    return ~masks


@pytest.mark.parametrize("gain", [0.5, 0.65, 0.8])
def test_a_shadow_is_found_whole_and_nothing_else(gain: float) -> None:
    frames = np.where(SHADOW[..., None], np.float32(gain) * GROUND, GROUND)
    found = shadows(frames, GROUND, MASKS, seen_around(MASKS), NOTHING)
    assert (found & SHADOW).sum() > 0.98 * SHADOW.sum()
    beyond = found & ~SHADOW & ~MASKS
    assert beyond.sum() < 0.7 * SHADOW.sum()  # the penumbra, 3 pixels around, and half a neighbourhood
    assert not found[:, :20].any()
    assert not found[:, 90:].any()


def test_the_dark_core_of_a_shadow_belongs_to_it() -> None:
    frames = np.where(SHADOW[..., None], np.float32(0.5) * GROUND, GROUND)
    core = box_masks(T, H, W, (62, 65, 38, 7))  # so dark that no ground shows through
    frames[core] = 0
    assert shadows(frames, GROUND, MASKS, seen_around(MASKS), NOTHING)[core].all()


@pytest.mark.parametrize(("gain", "goes_on"), [(0.45, True), (0.8, False)])
def test_a_deep_shadow_goes_on_over_ground_that_no_frame_shows(gain: float, goes_on: bool) -> None:
    ground, unseen = np.full_like(GROUND, 0.7), box_masks(T, H, W, (94, 0, 66, H))
    frames = np.where(SHADOW[..., None], np.float32(gain) * ground, ground)
    found = shadows(frames, ground, MASKS, ~MASKS & ~unseen, NOTHING)
    assert found[SHADOW & unseen].all() == goes_on
    assert not found[:, :, 108:].any()


def test_the_thin_tip_of_a_shadow_belongs_to_it() -> None:
    tip = box_masks(T, H, W, (104, 67, 24, 2))
    frames = np.where((SHADOW | tip)[..., None], np.float32(0.6) * GROUND, GROUND)
    assert shadows(frames, GROUND, MASKS, seen_around(MASKS), NOTHING)[tip].all()


def test_waves_that_are_brighter_as_often_as_darker_are_no_shadow() -> None:
    waves = 1 + 0.3 * np.sin(np.arange(W, dtype=np.float32) / 4)
    found = shadows(GROUND * waves[:, None], GROUND, MASKS, seen_around(MASKS), NOTHING)
    assert not found[:, 90:].any()  # the troughs would lead there from the mask


def test_rough_ground_that_is_a_little_out_of_place_is_no_shadow() -> None:
    gravel = np.random.default_rng(0).uniform(0.1, 0.9, (T, H // 2, W // 2, 1)).astype(np.float32)
    gravel = gravel.repeat(2, 1).repeat(2, 2).repeat(3, 3)
    found = shadows(gravel, np.roll(gravel, 3, 2), MASKS, seen_around(MASKS), NOTHING)
    assert (found & ~MASKS).sum() < 0.2 * MASKS.sum()
    darkened = np.where(SHADOW[..., None], np.float32(0.4) * gravel, gravel)
    under = SHADOW & np.roll(MASKS, 10, 1)
    assert shadows(darkened, np.roll(gravel, 3, 2), MASKS, seen_around(MASKS), NOTHING)[under].mean() > 0.95


def railing(left: int) -> np.ndarray:
    """Plain ground with dark bars from a column on."""
    ground = np.full_like(GROUND, 0.8)
    ground[:, :, left::4] = ground[:, :, left + 1 :: 4] = 0.3
    return ground


@pytest.mark.parametrize(("left", "frames", "is_shadow"), [(0, 4, False), (0, T, True), (W, 4, True)])
def test_amid_clutter_only_what_lasts_is_a_shadow(left: int, frames: int, is_shadow: bool) -> None:
    ground, dark = railing(left), SHADOW & (np.arange(T) < frames)[:, None, None]
    found = shadows(np.where(dark[..., None], ground / 2, ground), ground, MASKS, seen_around(MASKS), NOTHING)
    assert found[dark & np.roll(SHADOW, 6, 1)].mean() == is_shadow
    assert found[dark & np.roll(MASKS, 2, 1)].all()  # right under the object, it would blink as a dark line


def test_the_tip_of_a_shadow_that_reaches_into_clutter_is_not_left_as_a_speck() -> None:
    ground, dark = railing(110), SHADOW & (np.arange(T) < 4)[:, None, None]
    found = shadows(np.where(dark[..., None], ground / 2, ground), ground, MASKS, seen_around(MASKS), NOTHING)
    assert found[dark].all()


def test_dark_ground_that_no_frame_shows_is_no_shadow() -> None:
    frames = GROUND.copy()
    frames[:, 50:] *= np.float32(0.1)
    assert not shadows(frames, GROUND, MASKS, NOTHING, NOTHING).any()


def test_gaps_in_a_mask_without_a_shadow_stay() -> None:
    legs = MASKS & ~box_masks(T, H, W, (72, 45, 6, 15))
    assert not shadows(GROUND, GROUND, legs, seen_around(legs), NOTHING).any()


def test_clean_surroundings_have_no_shadow() -> None:
    assert not shadows(GROUND, GROUND, MASKS, seen_around(MASKS), NOTHING).any()


def test_somebody_beside_the_object_is_no_shadow() -> None:
    somebody = pan(T, H, W, 0.0, seed=5) * np.float32(0.5)
    beside = box_masks(T, H, W, (100, 20, 30, 60))
    frames = np.where(beside[..., None], somebody, GROUND)
    assert not shadows(frames, GROUND, MASKS, seen_around(MASKS), NOTHING).any()


def test_who_walks_past_close_by_is_not_taken_for_its_dark_contact_with_the_ground() -> None:
    other = box_masks(T, H, W, (62, 60, 26, 8))
    frames = np.where(other[..., None], np.float32([0.3, 0.1, 0.05]), GROUND)  # the ground does not show through
    assert shadows(frames, GROUND, MASKS, seen_around(MASKS), NOTHING)[other].all()
    assert shadows(frames, GROUND, MASKS, seen_around(MASKS), other)[other].mean() < 0.1  # its blurred edge


def test_a_shadow_elsewhere_belongs_to_something_else() -> None:
    away = box_masks(T, H, W, (10, 90, 40, 20))
    frames = np.where(away[..., None], np.float32(0.6) * GROUND, GROUND)
    assert not shadows(frames, GROUND, MASKS, seen_around(MASKS), NOTHING).any()


def test_where_nothing_can_be_compared_the_frames_around_decide() -> None:
    frames = np.where(SHADOW[..., None], np.float32(0.6) * GROUND, GROUND)
    seen = seen_around(MASKS)
    seen[5] = False
    found = shadows(frames, GROUND, MASKS, seen, NOTHING)
    assert (found[5] & SHADOW[5]).sum() > 0.98 * SHADOW[5].sum()


def test_the_dark_under_an_object_goes_where_no_frame_shows_the_ground() -> None:
    frames, dark = GROUND.copy(), box_masks(T, H, W, (62, 60, 26, 8))
    frames[dark] *= np.float32(0.1)
    seen = seen_around(MASKS) & ~dark
    assert shadows(frames, GROUND, MASKS, seen, NOTHING)[dark].all()
    assert not shadows(GROUND, GROUND, MASKS, seen, NOTHING)[dark].any()


def moving_object() -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Frames uint8 with a black box that walks over the ground with its shadow, the box's masks, and the ground."""
    frames, masks = (GROUND * 255).astype(np.uint8), np.zeros((T, H, W), bool)
    truth = frames.copy()
    for t in range(T):
        x = 10 + 10 * t
        masks[t, 40:70, x : x + 16] = True
        frames[t, 70:80, x : x + 22] = (frames[t, 70:80, x : x + 22] * 0.6).astype(np.uint8)
        frames[t][masks[t]] = 0
    return frames, masks, truth


def test_with_the_object_its_shadow_goes_only_if_asked() -> None:
    frames, masks, truth = moving_object()
    shadow = (frames != truth).any(-1) & ~masks
    kept = vidinpaint.inpaint(frames, masks)
    assert np.array_equal(kept[~masks], frames[~masks])
    removed = vidinpaint.inpaint(frames, masks, shadows=True)

    def error(result: np.ndarray) -> float:
        return float(np.square(result[shadow].astype(float) - truth[shadow]).mean())

    assert error(removed) < error(kept) / 4  # 6 dB
    far = np.ones_like(masks)
    far[:, 25:95] = False
    assert np.array_equal(removed[far], frames[far])


def test_bits_of_the_object_inside_its_mask_go_with_it() -> None:
    frames, masks, truth = moving_object()
    bits = np.zeros_like(masks)
    for t in range(T):
        bits[t, 50:52, 15 + 10 * t : 17 + 10 * t] = True
    result = vidinpaint.inpaint(frames, masks & ~bits, shadows=True)
    assert np.median(np.abs(result[bits].astype(float) - truth[bits])) < 20  # they are black


def test_only_shadows_on_the_ground_are_removed_if_asked() -> None:
    frames, masks, truth = moving_object()
    above = np.zeros_like(masks)
    for t in range(T):
        above[t, 40:50, 26 + 10 * t : 38 + 10 * t] = True
    frames[above] = (frames[above] * 0.6).astype(np.uint8)
    below = (frames != truth).any(-1) & ~masks & ~above
    result = vidinpaint.inpaint(frames, masks, settings=["shadows.when=ground"])
    changed = (result != frames).any(-1)
    assert changed[below].mean() > 0.9
    assert changed[above].mean() < 0.1


def test_under_masks_that_outline_nothing_only_grow_auto_takes_the_shadow() -> None:
    frames, masks, truth = moving_object()
    shadow = (frames != truth).any(-1) & ~dilate(masks, 4)
    auto, number = (vidinpaint.inpaint(frames, masks, grow=grow) for grow in ("auto", 3))
    assert np.array_equal(number[shadow], frames[shadow])
    assert np.abs(auto[shadow].astype(int) - truth[shadow]).mean() < 5


def test_near_frames_with_a_shadow_the_underside_of_the_mask_goes_too() -> None:
    found = NOTHING.copy()
    found[0] = SHADOW[0]
    thinnest = thinnest_shadows(MASKS, found)
    assert thinnest[:7, 59:61, 60:90].all()
    assert np.count_nonzero(thinnest & ~MASKS) == 7 * 30
    assert not thinnest_shadows(MASKS, NOTHING).any()


def test_what_seems_to_pass_by_under_the_object_is_told_from_who_walks_beside_it() -> None:
    ramp, walker, far = (box_masks(1, H, W, box)[0] for box in ((70, 60, 40, 20), (40, 30, 25, 34), (70, 90, 40, 20)))
    assert np.array_equal(lying_under(ramp | walker | far, MASKS[0]), ramp)


def test_a_shadow_that_was_found_in_part_is_completed_by_its_colour() -> None:
    sand = np.float32(0.7) + np.float32(0.05) * GROUND
    wall, grass = box_masks(T, H, W, (30, 0, 30, 58)), box_masks(T, H, W, (25, 63, 25, 8))
    frames = np.where((SHADOW | wall)[..., None], np.float32(0.5) * sand, sand)
    frames[grass] = 0.2, 0.6, 0.2
    part = SHADOW & np.roll(MASKS, 10, 1)
    found = of_same_colour(frames, sand, MASKS, part)
    assert found[SHADOW].all()
    assert not found[:, :, :40].any()
    assert not found[:, :40].any()


def test_on_rough_ground_colour_tells_nothing() -> None:
    gravel = np.random.default_rng(0).uniform(0.1, 0.9, (T, H, W, 1)).astype(np.float32).repeat(3, 3)
    frames = np.where(SHADOW[..., None], np.float32(0.5) * gravel, gravel)
    assert not of_same_colour(frames, gravel, MASKS, SHADOW).any()


def test_a_shadow_that_hardly_leaves_its_place_on_plain_ground_goes_with_its_object() -> None:
    sand = ((np.float32(0.7) + np.float32(0.05) * GROUND) * 255).astype(np.uint8)
    masks, shadow = np.zeros((2, T, H, W), bool)
    for t in range(T):
        masks[t, 40:70, 30 + 2 * t : 80 + 2 * t] = shadow[t, 70:82, 30 + 2 * t : 90 + 2 * t] = True
    frames = np.where(masks[..., None], 0, np.where(shadow[..., None], sand // 2, sand))
    result = vidinpaint.inpaint(frames, masks, shadows=True)
    assert np.abs(result[shadow].astype(int) - sand[shadow]).mean() < 5  # 66 by comparing frames alone


def test_a_shadow_goes_although_the_ground_under_it_seems_to_pass_by(monkeypatch: pytest.MonkeyPatch) -> None:
    frames, masks, truth = moving_object()
    shadow = (frames != truth).any(-1) & ~masks
    ramp = box_masks(T, H, W, (70, 70, 90, 30))
    monkeypatch.setattr("vidinpaint.propagation.shadows.search.passing_by", lambda _, hidden, __: ramp & ~hidden)
    result = vidinpaint.inpaint(frames, masks, shadows=True)
    assert np.abs(result[shadow].astype(int) - truth[shadow]).mean() < 10


def test_a_shadow_does_not_blink_where_it_touches_what_passes_by(monkeypatch: pytest.MonkeyPatch) -> None:
    frames, masks, truth = moving_object()
    shadow, joined = (frames != truth).any(-1) & ~masks, NOTHING.copy()
    frames[shadow] //= 3  # as dark as under a car
    joined[6] = dilate(masks[6] | shadow[6], 6)
    monkeypatch.setattr("vidinpaint.propagation.shadows.search.apart", lambda _, hidden: joined & ~hidden)
    monkeypatch.setattr("vidinpaint.propagation.shadows.search.shadow_gain", lambda *_: None)
    result = vidinpaint.inpaint(frames, masks, shadows=True)
    assert np.abs(result.astype(int) - truth)[6][shadow[6]].mean() < 10


def test_somebody_who_steps_into_the_shadow_is_not_taken_for_it() -> None:
    frames, walker = np.where(SHADOW[..., None], np.float32(0.5) * GROUND, GROUND), NOTHING.copy()
    walker[6, 40:76, 92:104] = True
    assert mistaken_shadows(frames, MASKS, SHADOW & ~walker, walker)[walker & SHADOW].all()
    frames[walker] = 0.6, 0.0, 0.0
    assert not mistaken_shadows(frames, MASKS, SHADOW & ~walker, walker).any()


def test_a_limb_that_is_stretched_out_does_not_pull_the_shadow_along() -> None:
    frames, masks, seen = np.where(SHADOW[..., None], np.float32(0.7) * GROUND, GROUND), MASKS.copy(), ~MASKS
    masks[6, 40, 20:60], seen[6] = True, False
    assert shadows(frames, GROUND, masks, seen, NOTHING)[6][SHADOW[6]].mean() > 0.98
