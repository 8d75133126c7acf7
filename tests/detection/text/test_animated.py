"""Animated captions: each step is given the mask of the line at rest, and has to cover the other frames."""

from collections.abc import Callable
from dataclasses import replace

import cv2
import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, left, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, trimmed
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.edges import LetterEdges, crowding
from vidinpaint.detection.text.animated.entrances import entrances_and_exits
from vidinpaint.detection.text.animated.highlights import Highlights
from vidinpaint.detection.text.animated.runs import LONGEST, in_runs, joined
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.animated.uncovered import uncovered_letters
from vidinpaint.detection.text.glow import with_glow
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.masks.sources.text import Text
from vidinpaint.numerics.morphology import dilate

Layer = tuple[np.ndarray, np.ndarray]
FRAME = Box(0, 0, WIDTH, HEIGHT)
LINE = text_layer("Where were you?", 80, 140, 2)
OTHER = text_layer("I was at home.", 92, 140, 2)
PURPLE = 130, 40, 220


def changed(layer: Layer, size: float = 1, down: float = 0, opacity: float = 1) -> Layer:
    move = cv2.getRotationMatrix2D((WIDTH / 2, 135), 0, size) + np.array([[0, 0, 0], [0, 0, down]])
    colour, alpha = (cv2.warpAffine(part, move, (WIDTH, HEIGHT)) for part in layer)
    return colour, opacity * alpha[..., None]


def clip(layers: list[Layer | None], speed: int = 2) -> tuple[np.ndarray, np.ndarray]:
    """Frames with one layer each, and bool (T, H, W), the pixels of text."""
    layers = [layer or changed(LINE, opacity=0) for layer in layers]
    frames = [blend(frame[None], layer, lambda _: 1)[0] for frame, layer in zip(background(len(layers), speed), layers)]
    return np.stack(frames), np.stack([alpha[..., 0] > 0.1 for _, alpha in layers])


def at_rest(frames: np.ndarray, text: np.ndarray, start: int, stop: int) -> Caption:
    mask = dilate(text[start], 1)
    line = Detection("text", start, stop, *trimmed(FRAME, mask), 0.9)
    return Caption(line, line.box.expanded(2, 2, WIDTH, HEIGHT), LetterEdges.of(frames[start, ..., 1] / 1, mask))


@pytest.fixture(scope="module")
def search() -> SingleFrames:
    return SingleFrames(Text(size=WIDTH).finder(), lambda _: True, GlyphNetwork())


@pytest.mark.parametrize(
    "on_its_way",
    [
        lambda t: changed(LINE, down=9 * t, opacity=1 - t / 5),
        lambda t: changed(LINE, size=1 - t / 9, opacity=1 - t / 5),
    ],
    ids=["slides", "swells"],
)
def test_a_line_is_followed_while_it_moves_and_fades(on_its_way: Callable[[int], Layer]) -> None:
    way = [on_its_way(t) for t in (1, 2, 3, 4)]
    frames, text = clip([None, None, *way[::-1], *[LINE] * 5, *way, None, None])
    caption = at_rest(frames, text, 6, 11)
    line, found = caption.line, entrances_and_exits(footage(frames), [caption])
    assert sorted(one.frames() for one in found) == [(2, 6), (11, 15)]
    assert left(text, [line, *found]) < 0.02


def test_a_strip_that_was_taken_for_a_line_does_not_end_the_way_of_one() -> None:
    frames, text = clip([None, changed(LINE, down=18), changed(LINE, down=9), *[LINE] * 5])
    caption = at_rest(frames, text, 3, 8)
    line, half = caption.line, caption.line.box.height // 2
    strip = Detection("text", 0, 8, Box(0, line.box.y + half // 2, WIDTH, half), np.ones((half, WIDTH), bool), 0.5)
    found = entrances_and_exits(footage(frames), [caption, replace(caption, line=strip, box=strip.box)])
    assert [one.frames() for one in found] == [(1, 3)]


def test_a_line_that_fades_in_as_it_rises_takes_the_mask_of_its_panel_along() -> None:
    frames, text = clip([None, changed(LINE, down=14, opacity=0.3), *[LINE] * 5])
    caption, panel = at_rest(frames, text, 2, 7), Box(20, 100, 280, 60)
    line = replace(caption.line, box=panel, mask=np.ones((60, 280), bool))
    (found,) = entrances_and_exits(footage(frames), [replace(caption, line=line)])
    assert draw([found], 1, 2, HEIGHT, WIDTH)[0][panel.moved(0, 14).slices].all()
    assert found.box.area < 1.2 * panel.area


def test_a_line_that_only_comes_and_goes_gets_nothing_more(search: SingleFrames) -> None:
    frames, text = clip([None] * 3 + [LINE] * 5 + [OTHER] * 5 + [None] * 3)
    captions = [at_rest(frames, text, 3, 8), at_rest(frames, text, 8, 13)]
    assert not entrances_and_exits(footage(frames), captions[:1])
    assert not Highlights().in_all_frames(footage(frames), captions)
    never = SingleFrames(lambda _: pytest.fail("the network was asked"), search.counts, search.network)
    assert not uncovered_letters(footage(frames), captions, [], never)
    assert with_glow(captions[0].line, frames[4]) is captions[0].line


@pytest.mark.parametrize(
    ("word", "then"),
    [(LINE, changed(LINE, size=1.15)), (LINE, OTHER), (text_layer("was", 142, 140, 2), text_layer("I", 157, 140, 2))],
    ids=["larger", "other words", "one letter"],
)
def test_what_follows_in_its_style_is_masked(search: SingleFrames, word: Layer, then: Layer) -> None:
    frames, text = clip([None, word, word, then, then, None])
    caption = at_rest(frames, text, 1, 3)
    (found,) = uncovered_letters(footage(frames), [caption], [], search)
    assert found.frames() == (3, 5)
    assert left(text, [caption.line, found]) < 0.02


def test_other_text_stays_if_it_was_there_before_comes_later_or_is_to_be_kept(search: SingleFrames) -> None:
    frames, text = clip([None, LINE, LINE, None, None, None, None, OTHER])
    sign = text_layer("Way out", 120, 116, 2)
    captions = [at_rest(frames, text, 1, 3)]
    assert not uncovered_letters(footage(blend(frames, sign, lambda _: 1)), captions, [], search)
    second_line = footage(blend(frames, sign, lambda frame: frame == 2))
    assert uncovered_letters(second_line, captions, [], search)
    lower = SingleFrames(search.find, lambda line: line.box.y > 118, search.network)
    assert not uncovered_letters(second_line, captions, [], lower)


def test_a_sign_in_the_next_shot_stays_but_the_next_words_go(search: SingleFrames) -> None:
    frames, text = clip([None, LINE, LINE, LINE])
    frames = blend(frames, text_layer("Way out", 120, 116, 2), lambda frame: frame >= 2)
    assert not uncovered_letters(footage(frames, ((0, 2), (2, 4))), [at_rest(frames, text, 1, 4)], [], search)
    frames, text = clip([None, LINE, LINE, OTHER])
    (found,) = uncovered_letters(footage(frames, ((0, 3), (3, 4))), [at_rest(frames, text, 1, 3)], [], search)
    assert found.frames() == (3, 4)


@pytest.mark.parametrize("light", [True, False], ids=["light letters", "dark letters"])
def test_an_outline_before_ground_of_the_letters_colour_is_no_letter_but_one_that_moves_into_it_is(light: bool) -> None:
    def picture(ground: int, x: int) -> np.ndarray:
        grey = np.full((60, 80), ground, np.uint8)
        grey[16:44, x - 4 : x + 10], grey[20:40, x : x + 6] = 0, 255
        return grey if light else 255 - grey

    mask = dilate(picture(128, 30) != picture(128, 30)[0, 0], 1)
    edges = LetterEdges.of(picture(128, 30) / 1, mask)
    assert not edges.found(picture(255, 30), mask).any()
    assert edges.found(picture(128, 33), mask).any()


def test_runs_are_handed_over_as_they_end() -> None:
    parts = (Detection("text", t, t + 1, Box(0, 0, 1, 1), np.ones((1, 1), bool), 1) for t in range(9999) if t != 3)
    runs = in_runs(parts)
    assert [len(next(runs)), len(next(runs))] == [3, LONGEST]
    assert next(parts).start < LONGEST + 10


def test_a_mask_may_fill_all_that_is_seen() -> None:
    (frame,), everything = clip([LINE])[0][..., 1], np.ones((HEIGHT, WIDTH), bool)
    assert not LetterEdges.of(frame / 1, everything).found(frame, everything).any()


def test_poles_are_not_crowded_as_letters_are() -> None:
    poles, letters = np.zeros((2, 100, 200), bool)
    poles[:, 60:140:5] = letters[43:57, 60:140:5] = True
    assert crowding(poles, 20)[20:80].max() <= 0
    assert crowding(letters, 20)[50, 100] > 5


@pytest.mark.parametrize(("places", "found"), [([(76, 136), (138, 182), (184, 232)], 3), ([(0, WIDTH)] * 3, 0)])
def test_a_box_that_goes_from_word_to_word_is_masked_but_no_bar(places: list[tuple[int, int]], found: int) -> None:
    frames, boxes = background(3, 2), np.zeros((3, HEIGHT, WIDTH), bool)
    for box, (first, last) in zip(boxes, places):
        box[120:150, first:last] = True
    frames[boxes] = PURPLE
    frames = blend(frames, LINE, lambda _: 1)
    masks = draw(Highlights().in_all_frames(footage(frames), [at_rest(frames, clip([LINE])[1], 0, 3)]), 0, *boxes.shape)
    assert masks[boxes].all() == bool(found)
    assert masks.any((1, 2)).sum() == found
    assert not masks[~dilate(boxes, 4, "square")].any()


@pytest.mark.parametrize("columns", [WIDTH, WIDTH // 2], ids=["glow", "something behind one half"])
def test_a_coloured_glow_is_masked_with_the_letters(columns: int) -> None:
    glow = np.clip(2 * cv2.GaussianBlur(LINE[1], (0, 0), 4), 0, 1)
    glow[:, columns:] = 0
    frames = blend(blend(background(1, 0), (np.uint8(PURPLE), glow[..., None]), lambda _: 1), LINE, lambda _: 1)
    line = at_rest(frames, clip([LINE])[1], 0, 1).line
    mask = with_glow(line, frames[0]).drawn(FRAME)
    assert mask[glow > 0.1].all() if columns == WIDTH else np.array_equal(mask, line.drawn(FRAME))
    moving = joined([replace(line, start=frame, stop=frame + 1, box=line.box.moved(frame - 1, 0)) for frame in (0, 1)])
    assert np.array_equal(draw([with_glow(moving, frames[0])], 0, 2, HEIGHT, WIDTH), [np.roll(mask, -1, 1), mask])


def test_the_mask_source_covers_a_line_that_pops_up_and_a_short_one_after_it() -> None:
    pop = [changed(LINE, size) for size in (0.7, 0.9, 1.1)]
    frames, text = clip([None, *pop, *[LINE] * 11, OTHER, OTHER, None])
    assert left(text, Text(size=WIDTH).detect(footage(frames))) < 0.02
