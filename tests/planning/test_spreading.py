"""A camera that drives shifts nothing, and still needs large crops."""

from fractions import Fraction

import numpy as np
import pytest

from tests.scenes import drive, pan
from vidinpaint.planning.spreading import spreading
from vidinpaint.planning.timeline import make_timeline


def grey(frames: np.ndarray) -> np.ndarray:
    return (frames.mean(-1) * 255).astype(np.uint8)


@pytest.mark.parametrize("way", [1, -1])
def test_the_timeline_has_the_speed_of_the_road_ahead_or_behind(way: int) -> None:
    """In the middle of the lower corners, it goes sideways by 43 x 24 x .002 = 2 pixels."""
    motion = make_timeline(enumerate(grey(drive(12, 72, 128, 30, 0.002))[::way]), Fraction(1, 25)).motion
    assert 72 * np.quantile(motion, 0.9) == pytest.approx(2, abs=0.8)


@pytest.mark.parametrize("speed", [0.0, 3.0])
def test_nothing_spreads_in_a_pan(speed: float) -> None:
    assert spreading(*grey(pan(2, 72, 128, speed))) == 0


def test_nor_in_pictures_that_are_too_small() -> None:
    assert spreading(*np.zeros((2, 2, 3), np.uint8)) == 0
