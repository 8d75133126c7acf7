"""Specks along a mask go where the picture beside it is plain; texture and edges stay."""

import numpy as np

from vidinpaint.marks.ringing import rim_of, without_ringing

MASK = np.zeros((60, 120), bool)
MASK[24:38, 20:100] = True
RIM = rim_of(MASK)
NOISE = np.random.default_rng(0).normal(0, 3 / 255, MASK.shape).astype(np.float32)


def cleared(plane: np.ndarray) -> np.ndarray:
    return without_ringing(plane, RIM, ~(RIM | MASK))


def test_specks_on_plain_ground_go_and_an_edge_stays() -> None:
    truth = np.full(MASK.shape, 0.3, np.float32)
    truth[:, 60:] = 0.6
    result = cleared(truth + NOISE * RIM)
    assert (result - truth)[RIM].std() < NOISE.std() / 3
    assert np.abs(result - truth).max() < 5 / 255
    np.testing.assert_array_equal(result[~RIM], truth[~RIM])


def test_grain_that_is_everywhere_stays() -> None:
    assert (cleared(0.5 + NOISE) - 0.5)[RIM].std() > 0.9 * NOISE.std()


def test_the_middle_of_a_mask_is_left_alone() -> None:
    assert np.flatnonzero(RIM[:, 60]).tolist() == [*range(20, 27), *range(35, 42)]
