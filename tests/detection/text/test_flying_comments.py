"""Comments that fly across the picture: each line gets its own speed, from many frames."""

import numpy as np
import pytest

from tests.detection.text.subtitles import background, blend, footage, left, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.text.flying_comments import with_comments
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.moving import Chain
from vidinpaint.detection.text.moving_lines import moving_lines

FRAMES = 30
FOLLOWED = [Chain([(t, Box(200 - 4 * t, y, 80, 22)) for t in (0, 10, 20)], 0.9) for y in (10, 40)]


def with_comment(speed: float) -> tuple[np.ndarray, np.ndarray]:
    """The frames, and where they show text."""
    layers = [text_layer("here we go", round(40 - speed * t), 100, 1) for t in range(FRAMES)]
    frames = [blend(frame[None], layer, lambda _: 1) for frame, layer in zip(background(FRAMES, 1), layers)]
    return np.concatenate(frames), np.stack([opacity[..., 0] > 0.1 for _, opacity in layers])


def seen_once(frame: int = 0) -> Chain:
    return Chain([(frame, Box(36 - 5 * frame, 84, 112, 24))], 0.9)


def test_a_line_that_soon_leaves_the_picture_is_masked_at_its_own_speed_and_once() -> None:
    frames, text = with_comment(5)
    *_, line = chains = with_comments(footage(frames), FOLLOWED, [*FOLLOWED, seen_once(), seen_once(4)])
    assert len(chains) == 3
    assert line.velocity == pytest.approx((-5, 0), abs=0.03)
    assert left(text, moving_lines(footage(frames), [line], GlyphNetwork())) < 0.02


def test_a_line_that_rests_does_not_fly() -> None:
    assert with_comments(footage(with_comment(0)[0]), FOLLOWED, [seen_once()]) == FOLLOWED


def test_beside_one_ticker_nothing_is_looked_for() -> None:
    assert with_comments(footage(with_comment(5)[0]), FOLLOWED[:1], [seen_once()]) == FOLLOWED[:1]


def test_a_gap_between_two_lines_that_shows_only_the_scene_gets_no_mask() -> None:
    gap = Chain([(15, Box(100, 84, 112, 24))], 0.9, shared=(-5.0, 0.0), guessed=True)
    assert moving_lines(footage(background(FRAMES, 1)), [gap], GlyphNetwork()) == []
