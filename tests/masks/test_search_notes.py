"""What the summary says of masks that search the clip."""

from dataclasses import replace
from fractions import Fraction

import numpy as np
import pytest

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, Detections
from vidinpaint.masks.masks import open_masks
from vidinpaint.masks.sources.text import OF_THE_SCENE
from vidinpaint.masks.specs import parse_mask

LOGO = Detection("mark", 0, 2, Box(1, 1, 2, 2), np.ones((2, 2), bool), 1.0)
COPY = replace(LOGO, repeated=True)


def notes(*marks: Detection) -> list[str]:
    specs = [parse_mask("mark"), parse_mask("text")]
    return open_masks(specs, 16, 16, np.arange(2), Fraction(1, 25), detections=Detections((marks, ()))).notes


@pytest.mark.parametrize(
    ("marks", "words"),
    [
        ((), "nothing"),
        ((LOGO, LOGO), "2 things to remove"),
        ((COPY, COPY), "a mark that is repeated all over the frame"),
        ((COPY, LOGO, COPY), "one thing to remove, and a mark that is repeated all over the frame"),
    ],
)
def test_the_copies_of_a_mark_count_once(marks: tuple[Detection, ...], words: str) -> None:
    assert notes(*marks)[0].endswith(f"has found {words}")


def test_advice_is_given_only_where_no_search_has_found_anything() -> None:
    assert OF_THE_SCENE in notes()
    assert OF_THE_SCENE not in notes(LOGO)
