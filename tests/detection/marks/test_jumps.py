"""A mark that jumps about in a long clip."""

from dataclasses import replace

import numpy as np
import pytest

from tests.detection.text.subtitles import footage
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.jumps import in_sections, without_gaps

FRAMES, STAY = 3000, 125
CLIP = footage(np.zeros((FRAMES, 10, 30, 3), np.uint8))
PLACES = Box(0, 0, 6, 2), Box(24, 8, 6, 2)


def mark(start: int, stop: int, box: Box) -> Detection:
    return Detection("mark", start, stop, box, np.ones((box.height, box.width), bool), 1.0)


TRUTH = [mark(start, start + STAY, PLACES[number % 2]) for number, start in enumerate(range(0, FRAMES, STAY))]
ROUGHLY = [mark(start, start + 375, PLACES[number % 2]) for number, start in enumerate(range(0, FRAMES, 375))]


def masks(whole: list[Detection], in_parts: list[Detection]) -> np.ndarray:
    """With a search that finds these in all of the clip and in its parts; in these, not what stays for a second."""

    def search(part: Footage) -> list[Detection]:
        if len(part) == FRAMES:
            return whole
        times = ((max(one.start - part.first, 0), min(one.stop - part.first, len(part))) for one in in_parts)
        return [
            replace(one, start=first, stop=last) for one, (first, last) in zip(in_parts, times) if last > first + 25
        ]

    found = in_sections(CLIP, search)
    drawn = draw(found, 0, FRAMES, 10, 30)
    assert sum(one.mask.sum() * (one.stop - one.start) for one in found) == drawn.sum(), "nothing is there twice"
    return drawn


def test_sections_tell_when_it_jumps_and_a_logo_stays() -> None:
    logo = mark(0, FRAMES, Box(12, 0, 5, 2))
    assert np.array_equal(masks([logo, *ROUGHLY], [logo, *TRUTH]), draw([logo, *TRUTH], 0, FRAMES, 10, 30))


def test_a_sign_in_one_section_is_left_alone() -> None:
    assert not masks(ROUGHLY, [*TRUTH, mark(800, 850, Box(12, 2, 3, 6))])[:, :, 12:15].any()


def test_where_sections_find_nothing_the_whole_clip_tells() -> None:
    assert np.array_equal(masks(ROUGHLY, []), draw(ROUGHLY, 0, FRAMES, 10, 30))


@pytest.mark.parametrize("whole", [[], ROUGHLY[:2], ROUGHLY[::2]], ids=["nothing", "moves once", "has breaks"])
def test_other_clips_are_searched_once(whole: list[Detection]) -> None:
    answers = iter([whole])
    assert in_sections(CLIP, lambda _: next(answers)) == whole


def test_both_places_are_masked_in_the_frames_between_two_stays() -> None:
    stays = [mark(0, 46, PLACES[0]), mark(50, 100, PLACES[1]), mark(100, 150, PLACES[0]), mark(180, 200, PLACES[1])]
    assert [one.frames() for one in without_gaps(stays)] == [(0, 50), (46, 100), (100, 150), (180, 200)]
