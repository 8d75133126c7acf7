"""What tells that a template does not fit its mark."""

import cv2
import numpy as np

from tests.marks.scene import H, W, blended, box, mark, moving, still
from vidinpaint.marks.estimated_mark import EstimatedMark, estimate_mark
from vidinpaint.marks.estimation import Estimate
from vidinpaint.marks.remaining_outline import missed_parts
from vidinpaint.marks.template import Template
from vidinpaint.marks.template_fit import impossible_share, needs_synthesis, pixels_to_inpaint, template_fits
from vidinpaint.numerics.morphology import dilate


def test_an_opaque_plate_contradicts_a_half_transparent_mark() -> None:
    """Where it is black, un-blending white letters would make the picture darker than black."""
    true, black = mark(0.6), np.zeros((H, W, 3), np.float32)
    frames = blended(moving(), Template(mark(1.0).alpha, black, black[..., 0]))
    assert impossible_share(frames, true) > 0.5
    assert impossible_share(blended(moving(), true), true) == 0


def test_a_disc_is_missed_where_only_its_digit_was_found() -> None:
    digit = np.zeros((60, 60), np.uint8)
    cv2.putText(digit, "7", (20, 42), cv2.FONT_HERSHEY_SIMPLEX, 1, 1, 3)
    disc = cv2.circle(np.zeros_like(digit), (30, 30), 22, 1, -1) > 0
    assert missed_parts(disc, digit > 0).sum() > 0.5 * disc.sum()
    assert not missed_parts(dilate(digit > 0, 2), digit > 0).any()


def _estimated(template: Template, is_still: bool) -> EstimatedMark:
    """A mark that is known exactly, with little confidence."""
    frames, support = blended(still() if is_still else moving(), template), dilate(template.alpha > 0, 1)
    return EstimatedMark(Estimate(template, support, 0.6, is_still), np.ones(24, np.float32), np.arange(24), frames)


def test_an_opaque_mark_is_synthesised_only_where_nothing_moves_behind_it() -> None:
    frames = blended(moving(), mark(1.0))
    found = estimate_mark(lambda numbers: frames[list(numbers)], box(), ((0, 24),), 24)
    assert template_fits(found)
    assert not needs_synthesis(found)
    assert needs_synthesis(_estimated(mark(1.0), True))


def test_an_opaque_speck_makes_only_a_coloured_mark_opaque() -> None:
    """In a white one it is a white thing of the scene; the opacity of colours is taken to be too low."""
    white = mark(0.7)
    white.alpha[28:33, 28:33] = 1
    orange = Template(white.alpha, white.colour * np.float32((0.9, 0.4, 0.1)), white.deviation)
    assert not needs_synthesis(_estimated(white, True))
    assert needs_synthesis(_estimated(orange, True))


def test_the_scene_beside_a_mark_that_fits_is_not_inpainted() -> None:
    found = _estimated(mark(1.0), True)
    found.frames[:, 14:17, 60:78] = 0
    assert not pixels_to_inpaint(found, box(), whole=True, fits=True)[15, 70]
    assert pixels_to_inpaint(found, box(), whole=True, fits=False)[15, 70]
