"""What is taken from distant frames: all that any of them shows, in the right place, and nothing that has left."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, texture
from vidinpaint.core.canvas import Source
from vidinpaint.core.window import Box
from vidinpaint.numerics.resampling import warped
from vidinpaint.reference_frames.alignment import ShotFrame
from vidinpaint.reference_frames.coverage import COMPLETED, SEEN, covering
from vidinpaint.reference_frames.frame_selection import with_glimpses
from vidinpaint.reference_frames.reference_set import ReferenceSet
from vidinpaint.reference_frames.source_selection import select_sources
from vidinpaint.reference_frames.warp_source import WarpedSource, warp_source

H, W = 120, 160
(HIDDEN,) = box_masks(1, H, W, (50, 30, 60, 60))
ORIGINAL = np.full((H, W), Source.ORIGINAL, np.uint8)


def test_a_frame_that_alone_shows_a_small_part_is_used() -> None:
    masks = np.repeat(HIDDEN[None], 6, 0)
    masks[1:5, :, :100] = masks[5, :, 100:] = False
    frames = [ShotFrame.of(t, texture(H, W) * ~mask[..., None], mask) for t, mask in enumerate(masks)]
    completed = ReferenceSet(lambda _: frames, lambda image, _: image).frames[0]
    assert np.abs(completed.frame.pixels - texture(H, W)).max() < 0.02


def test_who_has_seen_it_comes_first_and_no_more_are_taken_than_needed() -> None:
    worths = dict(enumerate(np.full(100, worth, np.uint8) for worth in (0, *[COMPLETED] * 4, SEEN, SEEN)))
    assert covering(worths, H * W, lambda number: number != 5) == [6, 1, 2]


@pytest.mark.parametrize(("area", "count"), [(H * W, 6), (1920 * 1080, 3)])
def test_large_crops_get_fewer_sources(area: int, count: int) -> None:
    worths = dict(enumerate(np.eye(8, dtype=np.uint8).repeat(50, 1)))
    assert len(covering(worths, area, lambda _: True)) == count


@pytest.mark.parametrize(("is_plate", "step"), [(False, 1), (False, 3), (True, 1)])
def test_no_piece_is_taken_of_somebody_who_has_left_except_from_a_plate(is_plate: bool, step: int) -> None:
    wall = np.broadcast_to(np.linspace(0.4, 1, W, dtype=np.float32)[:, None], (H, W, 3)).copy()
    source = WarpedSource(wall.copy(), np.ones((H, W), bool), ORIGINAL)
    source.pixels[78:110, 70:90] = 0.1
    _, index = select_sources(wall * ~HIDDEN[..., None], HIDDEN, [source], [0], [is_plate], step)
    assert (index[78:90, 70:90] == (0 if is_plate else -1)).all()
    assert (index[30:55, 50:110] == 0).all()


def test_parallax_of_many_pixels_is_followed_under_the_mask() -> None:
    source = cv2.resize(texture(H // 2, W // 2), (W, H))
    truth = warped(source, np.indices((H, W), np.float32)[0, ..., None] / H * np.float32([4, 0]) + np.float32([6, 0]))
    frame = ShotFrame.of(0, source, np.zeros_like(HIDDEN))
    found = warp_source(truth * ~HIDDEN[..., None], HIDDEN, Box(0, 0, W, H), frame, ORIGINAL, np.eye(3))
    assert np.abs(found.pixels - truth)[HIDDEN].mean() < 0.1 * np.abs(source - truth)[HIDDEN].mean()


@pytest.mark.parametrize(("max_count", "expected"), [(2, [10, 29]), (3, [10, 21, 29]), (9, [10, 14, 21, 29])])
def test_frames_are_added_for_what_they_uncover(max_count: int, expected: list[int]) -> None:
    masks = np.repeat(HIDDEN[None], 30, 0)
    masks[14, 80:] = masks[21:24, :60] = masks[25, 70, 70] = masks[:10] = False
    assert with_glimpses([10, 29], range(10, 30), masks.__getitem__, max_count) == expected


def test_a_glimpse_through_an_object_reaches_distant_windows() -> None:
    truth = np.rint(255 * texture(H, W)).astype(np.uint8)
    masks = np.repeat(HIDDEN[None], 48, 0)
    masks[::2, 90, 50:110], masks[41, 40:80, 60:100] = True, False
    settings = ["plan.length=12", "plan.context=2", "mask_fit.on=false", "shadows.when=never"]
    result = vidinpaint.inpaint(truth * ~masks[..., None], masks, settings=settings)
    assert np.abs(result[0] - truth.astype(int))[46:74, 66:94].mean() < 3
