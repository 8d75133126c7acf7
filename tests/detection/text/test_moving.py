"""Lines that move evenly over the footage are followed; text that moves with the scene is not."""

import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import draw
from vidinpaint.detection.text.moving import Chain
from vidinpaint.masks.sources.text import Text

FRAMES = 50
SPEED = 2  # pixels per frame, upwards
LINE = text_layer("Anna Lindqvist", 80, 150, 2)


def rolled(frame: int) -> tuple[np.ndarray, np.ndarray]:
    colour, opacity = (np.roll(array, -SPEED * frame, 0) for array in LINE)
    return colour, opacity


def test_credits_are_masked_where_they_are_in_each_frame() -> None:
    frames = background(FRAMES, 1)
    clip = np.concatenate([blend(frames[t : t + 1], rolled(t), lambda _: 1.0) for t in range(FRAMES)])
    found = Text().detect(footage(clip))
    assert found
    assert all(line.path for line in found)
    masks = draw(found, 0, FRAMES, HEIGHT, WIDTH)
    for frame in (0, 20, FRAMES - 1):
        truth = rolled(frame)[1][..., 0] > 0.02
        assert (masks[frame] & truth).sum() >= 0.98 * truth.sum()
        assert (masks[frame] & ~truth).sum() <= 0.02 * truth.size


@pytest.mark.slow
def test_text_that_moves_as_the_scene_does_is_left_alone() -> None:
    (scene,) = blend(background(1, 0), LINE, lambda _: 1.0)
    clip = np.stack([np.roll(scene, -SPEED * frame, 0) for frame in range(FRAMES)])
    assert Text().detect(footage(clip)) == []


@pytest.mark.slow
def test_tickers_are_masked_although_no_frame_shows_them_whole() -> None:
    news = "Heavy rain is expected in the north, museums open their doors, and markets close higher"
    strips = [text_layer(news, 20 - SPEED * frame, 150, 2) for frame in range(FRAMES)]
    frames = background(FRAMES, 1)
    clip = np.concatenate([blend(frames[t : t + 1], strips[t], lambda _: 1.0) for t in range(FRAMES)])
    found = Text().detect(footage(clip))
    masks = draw(found, 0, FRAMES, HEIGHT, WIDTH)
    for frame in (0, 20, FRAMES - 1):
        truth = strips[frame][1][..., 0] > 0.02
        assert (masks[frame] & truth).sum() >= 0.95 * truth.sum()
        assert (masks[frame] & ~truth).sum() <= 0.05 * truth.size


@pytest.mark.parametrize(("last", "is_overlay"), [((273, 111), True), ((275, 104), False)])
def test_the_shaking_of_a_camera_in_the_hand_is_no_even_motion(last: tuple[int, int], is_overlay: bool) -> None:
    """The second case is a coin on a plain table, which was taken for credits."""
    places = [(12 * number, Box(*corner, 55, 51)) for number, corner in enumerate([(273, 99), (271, 105), last])]
    assert Chain(places, 0.9).is_overlay == is_overlay


def test_a_subtitle_that_stays_across_a_cut_does_not_move() -> None:
    """As a line that moves and never leaves the frame, it would be gathered from every frame of a film."""
    clip = blend(np.concatenate([background(22, 1), background(18, 1, seed=1)]), LINE, lambda t: float(5 <= t < 35))
    found = Text().detect(footage(clip, ((0, 22), (22, 40))))  # 20, 21 and 22 are sampled
    assert [(line.start, line.stop, line.path) for line in found] == [(5, 35, ())]
