"""The frames that show a line, around a cut."""

import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.timing import timed

SHOTS = (0, 10), (10, 20)
LINE = text_layer("Where were you?", 80, 165, 2)


def time_of(frames: np.ndarray) -> tuple[int, int]:
    """Of what was found in the last frame before the cut."""
    track = Track(Box(76, 146, 168, 26), 9, 9, 1.0, 0, 10, (9,))
    return timed(Look(track, Box(0, 0, WIDTH, HEIGHT), np.arange(20), frames[..., 0]), SHOTS)[:2]


def test_a_line_goes_on_behind_a_cut() -> None:
    ground = np.concatenate([background(10, 1), background(10, 1, seed=1)])
    assert time_of(blend(ground, LINE, lambda frame: 4 <= frame < 15)) == (4, 15)


def test_a_line_that_comes_just_after_the_beginning_is_not_there_before() -> None:
    frames = blend(background(20, 1), LINE, lambda frame: 1 <= frame < 15)
    assert time_of(frames) == (1, 15)


@pytest.mark.parametrize("seed", range(3))
def test_a_busy_picture_behind_a_cut_does_not_continue_a_faint_thing(seed: int) -> None:
    faint = blend(np.full((10, HEIGHT, WIDTH, 3), 128, np.uint8), LINE, lambda _: 0.05)
    clutter = np.random.default_rng(seed).integers(0, 256, (HEIGHT, WIDTH, 1), np.uint8)
    busy = blend(np.broadcast_to(clutter, faint.shape), LINE, lambda _: 0.1)
    assert time_of(np.concatenate([faint, busy]))[1] == 10


@pytest.mark.parametrize(("pause", "stop"), [(range(12, 17), 12), (range(12, 14), 20)], ids=["a pause", "a flash"])
def test_a_line_ends_at_a_pause_although_the_same_words_follow(pause: range, stop: int) -> None:
    frames = blend(background(20, 1), LINE, lambda frame: frame >= 4 and frame not in pause)
    assert time_of(frames) == (4, stop)


def test_a_line_ends_at_a_short_pause_if_only_a_part_of_the_next_one_is_like_it() -> None:
    frames = blend(background(20, 1), LINE, lambda frame: 4 <= frame < 12)
    assert time_of(blend(frames, text_layer("Where we", 80, 165, 2), lambda frame: frame >= 14)) == (4, 12)
