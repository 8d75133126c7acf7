"""Rolling credits move as one sheet, on which lines are found that no single frame gave away."""

from dataclasses import replace

import numpy as np

from tests.detection.text.subtitles import HEIGHT, background, footage
from vidinpaint.core.window import Box
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.credits.find import with_credits
from vidinpaint.detection.text.credits.roll import Roll, rolls_among
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.moving import Chain
from vidinpaint.detection.text.moving_lines import without_moving
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track

FRAMES, SPEED = 40, -2


def line(y: int, first: int = 0, speed: int = SPEED) -> Chain:
    """y: where it would be in frame 0."""
    return Chain([(t, Box(80, y + speed * t, 100, 20)) for t in range(first, first + 21, 10)], 0.9)


def test_lines_are_of_one_roll_if_they_are_as_fast_and_less_than_a_picture_apart() -> None:
    first, second, faster, much_later = line(100), line(160, 10), line(150, speed=-4), line(600, 230)
    sideways = Chain([(t, Box(200 - 3 * t, 20, 100, 20)) for t in (0, 10, 20)], 0.9)
    assert [roll.chains for roll in rolls_among([second, first, faster, sideways, much_later], HEIGHT)] == [
        [first, second]
    ]


def test_a_line_is_on_its_way_only_while_the_roll_is() -> None:
    chain = Roll([line(100), line(160, 10)], HEIGHT).chain(Found(Box(10, 120, 50, 20), 0.9), 10)
    assert chain.places == [(0, Box(10, 140, 50, 20)), (30, Box(10, 80, 50, 20))]


def test_a_line_that_was_not_followed_is_found_on_the_sheet() -> None:
    frames = np.random.default_rng(0).integers(0, 2, (FRAMES, HEIGHT, 320, 1), np.uint8).repeat(3, 3) * 255
    frames[:, ::2] = 0  # clutter as bright as the line, but nowhere a whole row of it
    for t in range(FRAMES):
        frames[t, 130 + SPEED * t : 150 + SPEED * t, 200:300] = 255

    def find(picture: np.ndarray) -> list[Found]:
        rows = np.flatnonzero((picture[:, 200:300] == 255).all((1, 2)))
        is_plain = (picture[:, :200] == 255).mean() < 0.1
        return [Found(Box(200, int(rows[0]), 100, len(rows)), 0.9)] if is_plain else []

    assert not find(frames[0])
    search = SingleFrames(find, lambda _: True, GlyphNetwork())
    followed = [line(100), line(160, 10)]
    *others, added = with_credits(footage(frames), followed, search)
    assert others == followed
    assert (added.box_in(0), added.box_in(30)) == (Box(200, 130, 100, 20), Box(200, 70, 100, 20))


def test_two_lines_that_pass_one_place_are_no_line_that_rests_there() -> None:
    def track(x: int) -> Track:
        box = Box(x, 100, 100, 20)
        return Track(box, 0, 30, 0.9, -1, FRAMES, (0, 30), boxes={0: box, 30: box})

    passed, beside, clip = track(80), track(200), footage(background(FRAMES, 1))
    alone = [line(100), line(160, 10)]
    assert without_moving([passed, beside], [replace(one, shared=(0, SPEED)) for one in alone], clip) == [beside]
    assert without_moving([passed, beside], alone, clip) == [passed, beside]
