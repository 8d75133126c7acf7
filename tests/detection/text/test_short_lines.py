"""Subtitles of one short word are looked for where the others are."""

from dataclasses import replace

import numpy as np
import pytest

from tests.detection.text.subtitles import background, blend, footage, left, text_layer
from tests.detection.text.test_captions import word
from vidinpaint.core.window import Box
from vidinpaint.detection.area import Area
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.search import find_text
from vidinpaint.detection.text.short_lines import ShortLines, gaps, usual_place
from vidinpaint.masks.sources.text import Text

CLIP = footage(background(2, 0))
PLACE = Box(149, 148, 22, 22)


def line(y: int, width: int = 100, middle: int = 160) -> Track:
    return replace(word(10), box=Box(middle - width // 2, y, width, 22))


@pytest.mark.parametrize(
    ("lines", "place"),
    [
        ([line(148)], PLACE),
        ([line(124), line(148), line(124, 60), line(148, 200)], PLACE),
        ([line(10), line(148), line(10, 60)], replace(PLACE, y=10)),
        ([line(10)], None),
        ([line(148, middle=60), line(148, middle=60)], None),
        ([], None),
    ],
    ids=["one subtitle", "the lower row", "at the top", "one title", "aside", "none"],
)
def test_the_usual_place(lines: list[Track], place: Box | None) -> None:
    assert usual_place(lines, CLIP) == place


def test_only_frames_without_a_line_there_are_looked_at() -> None:
    lines = [replace(line(148), first=10, last=20), replace(line(20), first=30, last=30)]
    assert list(gaps([0, 10, 20, 30], lines, CLIP)) == [(0, PLACE), (30, PLACE)]


def test_the_next_row_is_looked_at_while_the_usual_one_has_a_line() -> None:
    lines = [replace(line(148), first=10, last=20), replace(line(126), first=20, last=20)]
    assert list(gaps([0, 10, 20], lines, CLIP)) == [(0, PLACE), (10, replace(PLACE, y=126))]


def test_a_word_that_whole_frames_hide_is_masked() -> None:
    sentence, short = text_layer("Where were you?", 80, 165, 2), text_layer("No", 148, 165, 2)
    frames = blend(blend(background(90, 1), sentence, lambda t: t < 20), short, lambda t: 60 <= t < 78)
    text = (short[1][..., 0] > 0.2) & (np.arange(90) // 6 == 11)[:, None, None]
    detector = Text(size=320).finder()

    def find(picture: np.ndarray) -> list[Found]:
        return [one for one in detector(picture) if one.box.width > 0.2 * picture.shape[1]]

    found = find_text(footage(frames), find, Area(), Area(), scene=False)
    assert [one.frames() for one in found] == [(0, 20), (60, 78)]
    assert left(text, found) < 0.02


@pytest.mark.parametrize("text", ["I...", "it.", "A"])
def test_what_the_detector_does_not_find_is_read(text: str) -> None:
    short, ground = ShortLines(lambda _: []), background(1, 0)
    (found,) = short.lines(blend(ground, text_layer(text, 151, 165, 1), lambda _: 1)[0], PLACE)
    assert found.box == PLACE
    assert not short.lines(ground[0], PLACE)
