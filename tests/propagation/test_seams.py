"""Two sources that just fail to meet are brought to one light; an edge between them stays."""

import numpy as np
import pytest

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.propagation.propagate import propagate

H, W = 100, 120


def beside_a_crack(left: float, right: float) -> np.ndarray:
    """Both sides of what no frame shows, in the frame between one that shows the left and one that shows the right."""
    pixels, unknown = np.empty((3, H, W, 3), np.float32), np.zeros((3, H, W), bool)
    pixels[0], pixels[1, :, :60], pixels[1, :, 60:], pixels[2] = left, left, right, right
    unknown[0, :, 59:], unknown[1, :, 20:100], unknown[2, :, :61] = True, True, True
    propagate(pixels, unknown, FlowPair.zero(3, H, W))
    known = np.flatnonzero(~unknown[1, 50])
    (last,) = np.flatnonzero(np.diff(known) > 1)
    return pixels[1, 50, known[last : last + 2], 0]


def test_a_step_of_light_across_a_crack_is_closed() -> None:
    assert np.ptp(beside_a_crack(0.5, 0.55)) < 0.025


def test_an_edge_in_a_crack_stays() -> None:
    assert beside_a_crack(0.2, 0.7) == pytest.approx([0.2, 0.7], abs=0.002)
