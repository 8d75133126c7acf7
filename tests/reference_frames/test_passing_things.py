"""What passes by in front of a removed object that stands still is not taken for the background."""

import numpy as np
import pytest

from tests.scenes import texture
from vidinpaint.reference_frames.alignment import ShotFrame, align
from vidinpaint.reference_frames.passing_things import passing_in, without_passing_things
from vidinpaint.reference_frames.reference_set import ReferenceSet

WORLD = np.clip(texture(120, 160), 0, 1).astype(np.float32)
OBJECT = (slice(40, 90), slice(60, 85))
DOG = (slice(45, 100), slice(55, 110))  # covers the object and more


def shot(passes_by: bool) -> list[ShotFrame]:
    """Six frames; in the fourth, the object is not masked, because a dog covers it, or because it is away."""
    frames = []
    for index in range(6):
        pixels, mask, passing = WORLD.copy(), np.zeros(WORLD.shape[:2], bool), np.zeros(WORLD.shape[:2], bool)
        if index != 3:
            pixels[OBJECT], mask[OBJECT] = 0, True
        elif passes_by:
            pixels[DOG], passing[DOG] = 0.5 * (1 - pixels[DOG]), True
        frames.append(ShotFrame.of(index, pixels, mask, passing))
    return frames


def test_only_what_others_need_is_masked_where_something_passes_by() -> None:
    frames = shot(passes_by=True)
    judged = [
        without_passing_things(frame, [other for other in frames if other is not frame], align) for frame in frames
    ]
    assert [share > 0 for _, share in judged] == [False, False, False, True, False, False]
    expected = np.zeros_like(frames[3].mask)
    expected[45:90, 60:85] = True  # the dog where the object is in other frames
    assert np.array_equal(judged[3][0].mask, expected)


@pytest.mark.parametrize("passes_by", [True, False])
def test_reference_frames_show_what_is_behind_both(passes_by: bool) -> None:
    def around(image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        return np.where(mask[..., None], image[~mask].mean(0), image).astype(np.float32)

    references = ReferenceSet(lambda _: shot(passes_by), around)
    shown = references.frames[0].frame.pixels[48:85, 65:80].astype(np.float32)
    truth = WORLD[48:85, 65:80]
    assert (np.abs(shown - truth).mean() < 0.01) != passes_by  # seen in one case, synthesised in the other
    assert np.abs(shown.mean() - truth.mean()) < 0.1
    assert references.undisturbed(3) < references.undisturbed(5) or not passes_by


def test_frames_around_tell_what_passes_by() -> None:
    frames, masks = np.stack([WORLD] * 5), np.zeros((5, 120, 160), bool)
    masks[:, 20:40, 10:30] = True
    for t, frame in enumerate(frames):
        frame[60:90, 20 + 14 * t : 50 + 14 * t] = 1 - WORLD[:30, :30]
    passing = passing_in(frames, masks, 2)
    assert passing[62:88, 50:76].mean() > 0.9
    assert passing.mean() < 0.25


def test_the_ground_that_an_object_has_just_left_does_not_pass_by() -> None:
    world = np.clip(texture(120, 260), 0, 1).astype(np.float32)
    frames, masks = np.stack([np.roll(world, t, 1) for t in range(3)]), np.zeros((3, 120, 260), bool)
    for t, mask in enumerate(masks):
        mask[30:90, 30 + 40 * t : 90 + 40 * t] = True
    assert not passing_in(frames * ~masks[..., None], masks, 2).any()
