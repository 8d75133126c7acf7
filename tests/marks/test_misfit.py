"""What tells that a template does not fit its mark."""

import cv2
import numpy as np

from tests.marks.scene import H, W, blended, mark, moving
from vidinpaint.marks.remaining_outline import missed_parts
from vidinpaint.marks.template import Template
from vidinpaint.marks.template_fit import impossible_share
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
