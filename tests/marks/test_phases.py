"""Marks that come and go."""

from collections.abc import Sequence

import numpy as np
import pytest

import vidinpaint
from tests.marks.scene import H, W, blended, box, mark, moving
from vidinpaint.marks.estimated_mark import estimate_mark
from vidinpaint.marks.json_form import from_json, to_json
from vidinpaint.marks.opacity_over_time import opacity_factors
from vidinpaint.marks.phases import SETTLING, phases
from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.marks.statistics import LUMA
from vidinpaint.marks.template import Template
from vidinpaint.numerics.morphology import dilate


def test_frames_beside_a_change_are_not_steady_but_a_slight_dip_is() -> None:
    opacity = np.array([0] * 10 + [0.4, 0.8] + [1] * 10 + [0.7] * 3 + [1] * 5, np.float32)
    first, last = 10 - SETTLING, 12 + SETTLING
    assert phases(opacity) == [(slice(0, first), True), (slice(first, last), False), (slice(last, 30), True)]


def test_a_mark_as_bright_as_the_picture_is_told_by_its_colour() -> None:
    orange = np.float32((0.8, 0.35, 0.1))
    coloured = Template(mark(0.6).alpha, np.tile(orange, (H, W, 1)), mark().deviation)
    background, opacity = orange @ LUMA + 0.3 * (moving(4) - 0.4), np.float32([0, 1, 0.5, 1])
    factors, _ = opacity_factors(blended(background, coloured, opacity), coloured, dilate(coloured.alpha > 0, 2))
    assert factors == pytest.approx(opacity, abs=0.1)


def test_a_brief_return_between_the_frames_of_the_estimate_is_found() -> None:
    opacity = np.zeros(6400, np.float32)
    opacity[:3200], opacity[5010:5050] = 1, 1
    clean = moving(40)
    both = np.stack([clean, blended(clean, mark())])

    def read(numbers: Sequence[int]) -> np.ndarray:
        return both[opacity[list(numbers)].astype(int), np.array(numbers) % 40]

    assert np.array_equal(estimate_mark(read, box(), ((0, 6400),), 6400).opacity > 0.5, opacity > 0.5)


def test_a_mark_that_is_wiped_in_leaves_no_trace() -> None:
    clean = moving(36)
    frames = blended(clean, mark(0.6))
    for t in range(14):
        column = max(0, 12 * (t - 7))
        frames[t, :, column:] = clean[t, :, column:]
    result = vidinpaint.inpaint(np.rint(255 * frames).astype(np.uint8), "13,12,69,36", pipeline="watermark_removal")
    assert np.abs(result / 255 - clean).max() < 0.15


def test_the_phases_of_a_mark_share_its_pixels_in_a_plan() -> None:
    whole = PlacedMark(mark(), box(), box(), 5, 6, 10, 30, np.linspace(0, 1, 20, dtype=np.float32), 0.9)
    first, second = from_json(to_json(Marks((whole.during(slice(0, 8)), whole.during(slice(8, 20)))))).placed
    assert second.template is first.template
    assert (second.start, second.stop, second.strength.tolist()) == (18, 30, whole.strength[8:].tolist())
