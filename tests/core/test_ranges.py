"""Ranges of frames, and what windows and plans say about them."""

from fractions import Fraction

import numpy as np
import pytest

from vidinpaint.core.closed_groups import ClosedGroups
from vidinpaint.core.ranges import between, divided, merged
from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.planning.timeline import Timeline

BASE = Fraction(1, 25)


def test_ranges_that_touch_become_one() -> None:
    assert merged([(5, 7), (0, 2), (2, 3), (6, 9), (8, 9)]) == ((0, 3), (5, 9))
    assert merged([]) == ()


def test_what_lies_between_ranges() -> None:
    assert between([(0, 3), (5, 9)], 12) == ((3, 5), (9, 12))
    assert between([], 4) == ((0, 4),)
    assert between([(0, 4)], 4) == ()


def test_frames_belong_to_groups() -> None:
    groups = ClosedGroups(np.arange(12) * 40, (0, 5, 10, 12))
    assert groups.around(4, 5) == (0, 5)
    assert groups.around(4, 6) == (0, 10)
    assert groups.around(10, 11) == (10, 12)
    assert groups.frames(np.array([200, 240])) == (5, 7)
    with pytest.raises(ValueError, match="from 0 to 12"):
        ClosedGroups(np.arange(12), (0, 5))


def test_a_part_of_a_window_reads_what_it_needs() -> None:
    plain, masked = Window(0, 0, 4, 8, 4, 8), Window(0, 0, 4, 8, 2, 10, (Box(0, 0, 4, 4),))
    assert plain.part(6, 20) == Window(0, 0, 6, 8, 6, 8)
    assert masked.part(6, 20) == Window(0, 0, 6, 8, 2, 10, masked.crops)
    assert masked.part(8, 20) is None


def test_ranges_are_divided_only_within_them() -> None:
    assert divided([(0, 5), (8, 12)], [10, 3, 3, 6, 8]) == ((0, 3), (3, 5), (8, 10), (10, 12))


def test_frames_that_nobody_looked_at_may_belong_to_the_shots_beside_them() -> None:
    timeline = Timeline(np.arange(20), BASE, ((4, 7), (7, 9), (12, 14)), np.zeros(20, np.float32))
    assert [*map(timeline.between_cuts, (5, 7, 13))] == [(0, 7), (7, 12), (9, 20)]


def test_a_plan_owns_or_copies_every_frame() -> None:
    window = Window(0, 0, 4, 8, 4, 8)
    Plan(np.arange(20), BASE, ((4, 7), (7, 9), (12, 14)), (window,), ((0, 4), (8, 20)))
    with pytest.raises(ValueError, match="every frame once"):
        Plan(np.arange(20), BASE, ((0, 20),), (window,), ((0, 4), (9, 20)))
