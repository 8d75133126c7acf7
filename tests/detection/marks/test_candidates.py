"""What tells a mark from the scene it lies on."""

import numpy as np
import pytest

from vidinpaint.core.window import Box
from vidinpaint.detection.marks.border import Border
from vidinpaint.detection.marks.candidates import Candidate, follows, moving_candidates
from vidinpaint.detection.marks.statistics import Gradients
from vidinpaint.detection.marks.tremor import Tremor


@pytest.mark.parametrize(("telling", "expected"), [(1, False), (10, True)])
def test_only_many_edges_that_tremble_make_letters_a_part_of_the_scene(telling: int, expected: bool) -> None:
    evidence = np.zeros((30, 40), np.float32)
    evidence[10, :telling] = evidence[11, :telling] = 9
    letters = Candidate(Box(0, 10, 20, 2), np.ones((2, 20), bool), 12, still=True)
    assert follows(Tremor(np.ones_like(evidence), evidence), letters) is expected


def test_the_edge_of_a_black_bar_says_nothing_of_the_picture_beside_a_mark() -> None:
    mean = np.random.default_rng(0).normal(scale=0.1, size=(2, 200, 300)).astype(np.float32)
    energy = np.full((200, 300), 64, np.float32)  # of texture that moves
    mean[0, 60:80:4, 40:80] = mean[1, 60:80, 40:80:4] = 10  # a mark,
    mean[1, 48:50] = 60  # and the edge of a bar above it
    gradients = Gradients(mean, np.full((200, 300), 0.5, np.float32), energy + (mean**2).sum(0))
    bar = np.zeros((200, 300), bool)
    bar[:54] = True
    found = moving_candidates(gradients, gradients, Border(bar, bar))
    assert [one.box.overlaps(Box(40, 60, 40, 20)) for one in found] == [True]
