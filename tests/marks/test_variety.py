"""Frames that are alike count less than frames that differ."""

import numpy as np

from vidinpaint.marks.variety import correlations, distinct_frames, independent_frames

NOISE = 0.01


def texture(count: int, seed: int) -> np.ndarray:
    return np.random.default_rng(seed).random((count, 32, 40, 3), np.float32)


def test_of_a_camera_that_rests_and_then_moves_most_frames_are_those_that_move() -> None:
    rests, moves = np.repeat(texture(1, 0), 40, 0), texture(20, 1)
    correlation = correlations(np.concatenate([rests, moves]), np.ones((32, 40), bool), NOISE)
    distinct = distinct_frames(correlation)
    assert 1 <= np.count_nonzero(distinct < 40) <= 5
    assert distinct[distinct >= 40].tolist() == list(range(40, 60))
    assert independent_frames(correlation) < 4
    assert independent_frames(correlation[np.ix_(distinct, distinct)]) > 10


def test_frames_that_differ_evenly_are_all_taken() -> None:
    for frames in (texture(30, 0), np.repeat(texture(1, 0), 30, 0)):
        assert len(distinct_frames(correlations(frames, np.ones((32, 40), bool), NOISE))) == 30


def test_without_background_nothing_tells_frames_apart() -> None:
    assert independent_frames(correlations(texture(5, 0), np.zeros((32, 40), bool), NOISE)) == 1
