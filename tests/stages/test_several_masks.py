"""An object is removed beside a box or a logo as it is alone, and these stay as they were given."""

from pathlib import Path

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks
from tests.stages.plans import planned
from tests.stages.walker import GROUND, RADIUS, SHADOW, H, T, W, discs, frames_of, walker, write_walker
from vidinpaint.propagation.shadows.features import ShadowFeatures
from vidinpaint.stages.crop import FindCropsWithoutObjects

BOX, LOGO = "6,4,20,10", box_masks(T, H, W, (6, 4, 20, 10))


@pytest.mark.parametrize("other", [BOX, LOGO[0], LOGO], ids=["box", "image", "sequence"])
def test_only_the_object_is_widened(other: str | np.ndarray) -> None:
    masks = planned(walker(), [discs(), other])["masks"]
    objects = masks.objects.read(0, T)
    assert objects[discs(RADIUS + 2)].all()
    assert not objects[:, :30].any()
    assert np.array_equal(masks.read(0, T), objects | LOGO)


def test_the_crop_of_a_logo_holds_no_object() -> None:
    wide = (0, 0), (0, 0), (400, 0)
    values = planned(np.pad(walker(), (*wide, (0, 0)), "edge"), [np.pad(discs(), wide), BOX])
    (window,) = values["plan"].windows
    of_logo, _ = sorted(window.crops)
    assert FindCropsWithoutObjects()(values["masks"], window) == [of_logo]


def test_missing_masks_are_found_beside_another_mask() -> None:
    masks = discs()
    masks[5:7] = False
    assert planned(walker(), [masks, BOX])["masks"].read(5, 7)[discs()[5:7]].all()


@pytest.mark.parametrize("is_hidden", [False, True])
def test_a_part_that_the_masks_lose_for_a_moment_is_added_unless_it_is_hidden(is_hidden: bool) -> None:
    frames, masks = walker(), discs()
    masks[5:7, :60] = False
    if is_hidden:
        frames[5:7, :60] = GROUND[5:7, :60]
    assert planned(frames, masks)["mask_fit"].missing == (() if is_hidden else ((5, 7),))


def test_ground_that_was_made_up_is_not_compared() -> None:
    frames, flows = GROUND / np.float32(255), np.zeros((2, T - 1, H // 2, W // 2, 2), np.float32)
    compared = [ShadowFeatures(frames, discs(), [*flows], covered).uncovered for covered in (None, LOGO)]
    assert [each[LOGO[:, ::2, ::2]].any() for each in compared] == [True, False]


@pytest.mark.slow
def test_its_shadow_goes_on_workers_and_when_made_again_alike(tmp_path: Path) -> None:
    (clip, masks), one, other = write_walker(tmp_path), tmp_path / "one.mkv", tmp_path / "other.mkv"
    vidinpaint.inpaint(clip, [masks, BOX], one, codec="ffv1", keep_work=True)
    vidinpaint.inpaint(clip, [masks, BOX], other, codec="ffv1", runner="processes", workers=2)
    result = frames_of(one)
    assert np.abs(result - GROUND.astype(int))[SHADOW | discs(RADIUS + 2)].mean() < 8
    assert np.array_equal(result, frames_of(other))
    vidinpaint.redo(one, f"0-{T - 1}")
    assert np.array_equal(result, frames_of(one))
