from dataclasses import replace

import numpy as np
import pytest

from tests.marks.scene import W, blended, box, mark, moving, still
from vidinpaint.flow.dis import Dis
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.portable_template import portable_template
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import unblend


def estimated(true: Template) -> tuple[Template, Template]:
    frames = blended(moving(), true)
    found = estimate(frames, box())
    return found.template, portable_template(found, frames, Dis().estimate)


@pytest.mark.parametrize("rim", [False, True])
def test_a_plain_mark_fits_another_background_better(rim: bool) -> None:
    true, dark = mark(0.5, rim), 0.3 * still(1, seed=3)
    as_in_files = (replace(one, means=None) for one in estimated(true))
    own, portable = (
        np.abs(unblend(blended(dark, true), one, subsampled=False)[0] - dark).mean() for one in as_in_files
    )
    assert portable < 0.9 * own


def test_coloured_and_uneven_marks_are_not_made_plain() -> None:
    white = mark(0.7)
    yellow = replace(white, colour=white.colour * np.array([1, 0.9, 0.2], np.float32))
    uneven = replace(white, alpha=white.alpha * np.linspace(0, 1.3, W, dtype=np.float32))
    for true in (yellow, uneven):
        own, portable = estimated(true)
        assert portable is own
