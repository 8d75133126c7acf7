"""The second opinion on what stands still."""

from dataclasses import replace

import numpy as np

from tests.detection.marks.test_find import HEIGHT, WIDTH, footage, panned
from tests.detection.marks.test_recognised import CORNER, MIDDLE, assert_covered, rings, still_with
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, trimmed
from vidinpaint.detection.marks.confirmation import confirmed


def found(mask: np.ndarray) -> Detection:
    return Detection("mark", 0, 16, *trimmed(Box(0, 0, WIDTH, HEIGHT), mask > 0), 1.0)


def test_parts_in_one_line_are_added_and_others_are_not() -> None:
    below = (WIDTH // 2, HEIGHT // 2 + 32)
    whole = confirmed(still_with(0.5 * rings([*MIDDLE, below])), found(rings(MIDDLE[:1])))
    assert whole is not None
    assert whole.box.height < 36
    assert_covered([whole], rings(MIDDLE))


def test_a_part_of_the_scene_is_refused() -> None:
    assert confirmed(still_with(0.5 * rings(CORNER)), found(rings(MIDDLE))) is None


def test_parts_of_the_scene_beside_a_mark_are_left_out() -> None:
    beside = rings([(x, y + 16) for x, y in MIDDLE])
    own = confirmed(still_with(0.5 * rings(MIDDLE)), found(rings(MIDDLE) + beside))
    assert own is not None
    assert_covered([own], rings(MIDDLE))


def test_a_broad_plate_stays_whole() -> None:
    plate = np.zeros((HEIGHT, WIDTH), np.float32)
    plate[20:100, 25:175] = 1
    whole = confirmed(footage(panned(frames=16) * (1 - 0.4 * plate) + 102 * plate), found(plate))
    assert whole is not None
    assert draw([whole], 0, 1, HEIGHT, WIDTH)[0][plate > 0].all()


def test_the_mask_of_a_panel_has_no_holes() -> None:
    plate = np.zeros((HEIGHT, WIDTH), np.float32)
    plate[20:100, 25:175] = 1
    with_hole = plate.copy()
    with_hole[48:72, 86:114] = 0
    frames = panned(frames=16) * (1 - 0.4 * with_hole) + 102 * with_hole
    whole = confirmed(footage(frames), found(with_hole))
    assert whole is not None
    assert draw([whole], 0, 1, HEIGHT, WIDTH)[0][plate > 0].all()


def test_an_emblem_above_a_mark_is_added_if_both_stay_across_a_cut() -> None:
    above = [(MIDDLE[0][0], MIDDLE[0][1] - 24)]
    clip = replace(still_with(0.5 * rings(MIDDLE + above)), shots=((0, 8), (8, 16)))
    whole = confirmed(clip, found(rings(MIDDLE)))
    assert whole is not None
    assert_covered([whole], rings(MIDDLE + above))
