"""Interlaced frames are told from progressive ones by what they show."""

import numpy as np
import pytest

from tests.scenes import pan, woven
from vidinpaint.planning.field_delays import FieldDelays

PICTURES = np.rint(255 * pan(24, 96, 32, 3, 1)[..., 1]).astype(np.uint8)
NOISE = np.random.default_rng(0).integers(0, 256, (12, 96, 32), np.uint8)
INTERLACED = woven(PICTURES[0::2], PICTURES[1::2])


def delays_of(frames: np.ndarray, *shots: tuple[int, int]) -> list[float]:
    watcher = FieldDelays()
    for frame in frames:
        watcher.watch(frame)
    delays = watcher.of(shots or [(0, len(frames))])
    return [] if delays is None else list(delays)


def test_the_sign_tells_which_field_comes_first() -> None:
    assert delays_of(INTERLACED) == [0.5] * 12
    assert delays_of(woven(PICTURES[1::2], PICTURES[0::2])) == [-0.5] * 12


def test_in_a_film_that_was_telecined_two_frames_in_five_hold_a_field_of_the_next() -> None:
    even, odd = (np.add.outer([0, 4, 8], cadence).ravel() for cadence in ([0, 1, 1, 2, 3], [0, 1, 2, 3, 3]))
    assert [delay == 1 for delay in delays_of(woven(PICTURES[even], PICTURES[odd]))] == list(odd > even)


@pytest.mark.parametrize(
    "frames",
    [
        PICTURES,
        PICTURES.repeat(2, 1),
        np.stack([np.roll(NOISE[0].repeat(2, 0), 2 * t, 0) for t in range(12)]),
        woven(PICTURES, PICTURES // 2),
        PICTURES[:1].repeat(12, 0),
        NOISE,
        INTERLACED[:1],
        INTERLACED[:, :3],
    ],
    ids=["a pan", "doubled rows", "pixel art", "dark scan lines", "a still", "noise", "one frame", "three rows"],
)
def test_progressive_frames_have_no_delay(frames: np.ndarray) -> None:
    assert delays_of(frames) == []


def test_each_shot_is_judged_by_itself() -> None:
    assert delays_of(np.concatenate([PICTURES, INTERLACED]), (0, 24), (24, 36)) == [0] * 24 + [0.5] * 12
