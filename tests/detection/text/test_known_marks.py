"""Lines that are a mark which was found before are left to it; other text at its place is not."""

from dataclasses import dataclass, replace
from fractions import Fraction
from typing import ClassVar

import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, left, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.execution.detect import search
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.masks.sources.text import Text
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.numerics.morphology import dilate

FRAMES = 30
WORD = text_layer("stockreel preview", 76, 96, 1)
MARK = Detection("mark", 0, FRAMES, *trimmed(Box(0, 0, WIDTH, HEIGHT), dilate(WORD[1][..., 0] > 0, 2)), 1.0)
MARKED = blend(background(FRAMES, 3), WORD, lambda _: 1)


def text_beside(mark: Detection, frames: np.ndarray) -> list[Detection]:
    return Text(size=WIDTH).detect(replace(footage(frames), known=(mark,)))


def test_a_word_that_is_a_known_mark_is_not_found_again() -> None:
    assert not text_beside(MARK, MARKED)


@pytest.mark.parametrize(
    "mark",
    [replace(MARK, stop=20), replace(MARK, mask=MARK.mask & (np.arange(MARK.box.width) < 100))],
    ids=["for a while", "without its last letters"],
)
def test_a_mark_that_holds_only_a_part_of_it_is_not_enough(mark: Detection) -> None:
    assert text_beside(mark, MARKED)


def test_several_copies_of_a_repeated_mark_are_no_line() -> None:
    left_half = np.arange(MARK.box.width) < 100
    copies = tuple(replace(MARK, mask=MARK.mask & half, repeated=True) for half in (left_half, ~left_half))
    assert not Text(size=WIDTH).detect(replace(footage(MARKED), known=copies))


@pytest.mark.parametrize("start", [18, 10], ids=["briefly", "most of the time"])
def test_a_caption_in_front_of_a_mark_is_found(start: int) -> None:
    caption = text_layer("We should go", 90, 96, 2)
    frames = blend(blend(background(FRAMES, 0), WORD, lambda _: 0.25), caption, lambda frame: frame >= start)
    text = np.zeros((FRAMES, HEIGHT, WIDTH), bool)
    text[start:] = caption[1][..., 0] > 0.5
    assert left(text, text_beside(MARK, frames)) < 0.05


@dataclass(frozen=True)
class Known(DetectingSource):
    """Finds the mark, and notes what was known before."""

    seen: ClassVar[list[int]] = []

    def detect(self, footage: Footage) -> list[Detection]:
        self.seen.append(len(footage.known))
        return [MARK]


def test_text_is_searched_after_the_other_masks() -> None:
    specs = [MaskSpec(Text(size=WIDTH)), MaskSpec(Known()), MaskSpec(Known())]
    found = search(MARKED, None, specs, None, None, Fraction(25), False, False, None)
    assert [one.kind for one in found.detections] == ["mark", "mark"]
    assert Known.seen == [0, 1]
