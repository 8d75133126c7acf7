"""What is burnt into the frames is found; what belongs to the scene, or is meant to go, is not."""

import numpy as np
import pytest

from tests.overlays.scenes import LINE, H, T, W, discs, ground, subtitle, with_discs, written
from tests.scenes import box_masks
from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import dilate
from vidinpaint.overlays.find import find_overlays
from vidinpaint.overlays.of_clip import CONTEXT, PIECE, Overlays
from vidinpaint.overlays.overlay import Overlay, covered_by

SPEEDS = pytest.mark.parametrize("speed", [0.0, 2.0])


def _covered(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
    return covered_by(find_overlays(np.ascontiguousarray(frames[..., 1]), masks), 0, T, Box(0, 0, W, H))


@SPEEDS
def test_a_caption_is_covered_and_little_else(speed: float) -> None:
    scene = with_discs(ground(speed))
    covered, letters = _covered(written(scene), discs()), (written(scene) != scene).any(-1)
    assert covered[letters].mean() > 0.98
    assert not (covered & ~dilate(letters, 12)).any()


@SPEEDS
def test_subtitles_are_covered_in_their_own_frames(speed: float) -> None:
    frames = written(ground(speed), subtitle)
    shown = _covered(frames, np.zeros((T, H, W), bool)).any((1, 2))
    assert np.flatnonzero(~shown).tolist() == [13, 14, 15]


def test_the_plain_part_of_a_panel_belongs_to_it() -> None:
    frames = with_discs(ground(2.0))
    frames[:, 66:96, 10:190] = 40
    assert _covered(written(frames), discs())[:, 66:96, 10:190].all()


@SPEEDS
def test_a_scene_has_none(speed: float) -> None:
    assert not _covered(with_discs(ground(speed)), discs()).any()


@SPEEDS
def test_letters_that_the_object_hides_belong_to_the_scene(speed: float) -> None:
    assert not _covered(with_discs(written(ground(speed))), discs()).any()


@pytest.mark.parametrize("box", [(15, 60, 170, 40), (15, 20, 50, 90)], ids=["all of it", "one word"])
def test_what_a_mask_stays_on_is_meant_to_go(box: tuple[int, int, int, int]) -> None:
    assert not _covered(written(ground(2.0)), box_masks(T, H, W, box)).any()


def test_a_mask_of_some_letters_is_meant_for_them_although_it_changes() -> None:
    masks = np.zeros((T, H, W), bool)
    for t in range(T):
        masks[t, LINE[0].start + 4 : LINE[0].stop - 4, 20 : 80 + t % 2] = True
    assert not _covered(written(ground(2.0)), masks).any()


def test_the_edge_of_an_object_that_the_camera_follows_is_none() -> None:
    frames, masks = written(ground(2.0)), box_masks(T, H, W, (15, 20, 170, 61))  # the letters reach out of it, below
    masks[::2, 19, 15:185] = masks[::2, 80, 15:185] = False
    assert not _covered(frames, masks).any()


def test_pieces_are_searched_once_and_within_their_shot() -> None:
    searched = []

    def search(start: int, stop: int) -> list[Overlay]:
        searched.append((start, stop))
        return [Overlay(start, stop, Box(4, 2, 2, 2), np.ones((2, 2), bool))]

    overlays = Overlays([(0, 10), (10, 400)], (8, 8), search)
    assert [(one.start, one.stop) for one in overlays.between(9, 11)] == [(0, 10), (10, 10 + PIECE)]
    assert np.argwhere(overlays.covered(20, 21, (4, 4))).tolist() == [[0, 1, 2]]
    assert searched == [(0, 10), (10, 10 + PIECE + CONTEXT)]
