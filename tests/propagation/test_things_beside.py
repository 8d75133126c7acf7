"""Things beside an object: parts of it that its masks have missed, and others that pass by."""

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.propagation.missed_parts import missed_parts
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.propagation.things_beside import ThingsBeside
from vidinpaint.propagation.usual_background import usual_background

T, H, W = 12, 120, 160
GROUND = pan(T, H, W, 0.0)
MASKS = box_masks(T, H, W, (60, 30, 30, 40))
OBJECT = pan(T, H, W, 0.0, seed=5)


def found(thing: np.ndarray) -> np.ndarray:
    """What is found where OBJECT shows in a region beside the masks."""
    frames = np.where((thing | MASKS)[..., None], OBJECT, GROUND)
    return ThingsBeside(frames, GROUND, MASKS, ~MASKS).missed_parts()


def test_a_foot_is_a_part_of_the_object() -> None:
    foot = box_masks(T, H, W, (62, 70, 8, 12))
    parts = found(foot)
    assert (parts & foot).sum() > 0.95 * foot.sum()
    assert parts.sum() < 2.5 * foot.sum()


def test_somebody_who_walks_past_is_not() -> None:
    assert not found(box_masks(T, H, W, (90, 20, 30, 60))).any()


def test_neither_is_a_child_who_walks_past_though_it_touches_the_object_for_some_frames() -> None:
    child = np.zeros_like(MASKS)
    for t in range(T):
        child[t, 50:68, 84 + 4 * t : 92 + 4 * t] = True
    frames = np.where((child | MASKS)[..., None], OBJECT, GROUND)
    assert not ThingsBeside(frames, GROUND, MASKS, ~MASKS).missed_parts().any()


def test_neither_is_a_hand_that_was_known_to_pass_by_before_it_came_to_rest_beside_the_object() -> None:
    hand = np.zeros_like(MASKS)
    for t in range(T):
        hand[t, 50:58, max(90, 99 - 3 * t) :][:, :20] = True
    passing = hand & (np.arange(T) < 2)[:, None, None]
    frames = np.where((hand | MASKS)[..., None], OBJECT, GROUND)
    assert ThingsBeside(frames, GROUND, MASKS, ~MASKS & ~passing).missed_parts().any()
    assert not ThingsBeside(frames, GROUND, MASKS, ~MASKS & ~passing, passing).missed_parts().any()


def test_neither_is_something_apart_from_it() -> None:
    assert not found(box_masks(T, H, W, (110, 40, 8, 12))).any()


def test_clean_surroundings_have_no_parts() -> None:
    assert not found(np.zeros_like(MASKS)).any()


def test_nothing_is_found_where_the_background_is_not_known() -> None:
    frames = np.where(MASKS[..., None], OBJECT, GROUND)
    assert not ThingsBeside(frames, GROUND, MASKS, np.zeros_like(MASKS)).missed_parts().any()


def test_the_masks_of_tracking_are_completed_and_others_are_not() -> None:
    frames, masks, feet = (GROUND * 255).astype(np.uint8), np.zeros_like(MASKS), np.zeros_like(MASKS)
    for t in range(T):
        x = 10 + 10 * t
        masks[t, 40:70, x : x + 16] = True
        feet[t, 70:78, x + 2 : x + 8] = True
    frames[masks | feet] = (250, 20, 20)  # no shadow has this colour
    tracked, given = (
        (vidinpaint.inpaint(frames, masks, settings=settings) != frames).any(-1)
        for settings in (["mask_fit.tracked=true", "mask_fit.on=false"], ["mask_fit.on=false"])
    )
    assert tracked[masks].all()
    assert tracked[feet].mean() > 0.95
    assert np.array_equal(given, masks)


def test_a_racket_is_a_part_though_it_moves_over_the_ground_like_a_passer_by() -> None:
    ground, masks = pan(20, H, W, 4.0), box_masks(20, H, W, (50, 20, 40, 80))
    racket = box_masks(20, H, W, (90, 40, 13, 40))
    frames = np.where((racket | masks)[..., None], pan(20, H, W, 0.0, seed=5), ground)
    assert (
        missed_parts(frames, masks, Ground.of(frames, masks, np.zeros_like(masks)), masks.shape[1])[racket].mean() > 0.9
    )


def waving(camera: float) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Frames, masks and the hand of somebody who stands still, and waves."""
    frames, (masks, hand) = 0.4 + 0.6 * pan(T, H, W, camera), np.zeros((2, T, H, W), bool)
    for t in range(T):
        x = 70 - round(camera * t)
        masks[t, 30:90, x : x + 30], hand[t, 30 + 4 * t : 35 + 4 * t, x + 30 : x + 36] = True, True
    frames[masks | hand] = 0
    return frames, masks, hand


@pytest.mark.parametrize("camera", [0.0, 1.0])
def test_the_hand_of_somebody_who_never_leaves_her_place_is_found(camera: float) -> None:
    frames, masks, hand = waving(camera)
    parts = missed_parts(frames, masks, Ground.of(frames, masks, np.zeros_like(masks)), masks.shape[1])
    assert parts[hand].mean() > 0.9
    assert parts.sum() < 3 * hand.sum()


def test_a_frame_that_shows_something_else_has_no_usual_background() -> None:
    frames, masks, _ = waving(0.0)
    frames[3], background = OBJECT[0], np.zeros_like(frames)
    known = usual_background(frames, masks, ~masks, FlowPair.zero(T, H, W), background)
    assert not known[3].any()
    assert np.array_equal(background.any(-1), known)
    assert np.array_equal(known[4], ~masks[4])


def test_a_faint_part_is_found_and_a_large_faint_shadow_hides_no_foot() -> None:
    racket, foot, shadow = (box_masks(T, H, W, box) for box in ((90, 35, 8, 8), (62, 70, 8, 12), (50, 70, 50, 20)))
    frames = GROUND + np.float32(0.04) * (racket | shadow)[..., None] + np.float32(0.3) * foot[..., None]
    assert ThingsBeside(frames, GROUND, MASKS, ~MASKS).missed_parts()[racket | foot].mean() > 0.9


def test_flow_that_drifts_before_a_resting_camera_hides_no_hand() -> None:
    """Somebody who moves nearby drags the flow along a little, and that added up over the frames."""
    frames, masks, hand = waving(0.0)
    ground = Ground.of(frames, masks, np.zeros_like(masks))
    ground.around.forward[..., 0], ground.around.backward[..., 0], ground.around.still[:] = 0.9, -0.9, False
    parts = missed_parts(frames, masks, ground, H)
    assert parts[hand].mean() > 0.9
    assert parts.sum() < 2.5 * hand.sum()
