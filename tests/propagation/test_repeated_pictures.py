"""Traces go on across a repeated picture, but not from a thing that moves to a scene that rests."""

import numpy as np
import pytest

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.propagation.trace import find_candidates

H, W, SPEED = 64, 96, 6


@pytest.mark.parametrize("side", [0, 1], ids=["forward", "backward"])
@pytest.mark.parametrize(("repeats", "arrives"), [(1, True), (2, True), (5, False)])
def test_a_thing_is_followed_across_a_short_stop(repeats: int, arrives: bool, side: int) -> None:
    moves = np.array([True] + [False] * repeats + [True] * 2 + [False] * repeats + [True])
    flow = FlowPair.zero(len(moves) + 1, H, W)
    flow.forward[moves, 20:40, :, 0], flow.backward[moves, 20:40, :, 0], flow.static[moves] = SPEED, -SPEED, False
    unknown = np.zeros((len(moves) + 1, H, W), bool)
    unknown[:, 26:34, 28:69] = True
    pixels = MaskPixels.of(unknown)
    index = pixels.index_map(unknown.shape)
    found = find_candidates(np.zeros((*unknown.shape, 3), np.float32), unknown, pixels, index, flow, 1.0)
    start, end = (0, len(moves))[:: -1 if side else 1]
    assert found.frame[index[start, 30, 48], side] == (end if arrives else -1)
