"""Subtitles on shaded boxes, as players draw them: all of a box is masked, and none of the scene beside it."""

from dataclasses import replace

import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.edges import LetterEdges
from vidinpaint.detection.text.usual_boxes import with_usual_boxes
from vidinpaint.masks.sources.text import Text
from vidinpaint.numerics.morphology import bounding_box, dilate

FRAMES, SHOWN = 40, slice(8, 33)
LINE, SHADE = Box(100, 140, 120, 20), Box(95, 134, 130, 30)


def subtitled(
    frames: np.ndarray, lines: dict[str, int], opacity: float, outline: int = 0
) -> tuple[np.ndarray, np.ndarray]:
    """The frames with centred lines, each in its row and on its own box; and the boxes, bool (T, H, W)."""
    boxes, layers = np.zeros(frames.shape[:3], bool), []
    for words, row in lines.items():
        width = bounding_box(text_layer(words, 0, row, 0)[1][..., 0] > 0).width
        layers.append(text_layer(words, (WIDTH - width) // 2, row, outline))
        boxes[SHOWN, row - 23 : row + 11, (WIDTH - width) // 2 - 9 : (WIDTH + width) // 2 + 9] = True
    frames = np.round(frames * (1 - opacity * boxes[..., None])).astype(np.uint8)
    for layer in layers:
        frames = blend(frames, layer, lambda t: boxes[t].any())
    return frames, boxes


def assert_masked_exactly(frames: np.ndarray, boxes: np.ndarray) -> None:
    masks = draw(Text().detect(footage(frames)), 0, *boxes.shape)
    assert masks[boxes].all()
    assert not (masks & ~dilate(boxes, 4, "square")).any()


def test_a_faint_box_behind_letters_with_an_outline_is_masked() -> None:
    assert_masked_exactly(*subtitled(background(FRAMES, 2), {"Where were you?": 155}, 0.2, outline=1))


@pytest.mark.parametrize("words", [("Where?", "I was there all the time"), ("I was there all the time", "Where?")])
@pytest.mark.slow
def test_boxes_that_overlap_are_masked_to_their_corners(words: tuple[str, str]) -> None:
    assert_masked_exactly(*subtitled(background(FRAMES, 2), dict(zip(words, (138, 160))), 0.6))


def test_the_picture_between_a_dark_box_and_a_black_bar_is_no_bright_box() -> None:
    frames = background(FRAMES, 2)
    frames[:, 176:] = 0
    assert_masked_exactly(*subtitled(frames, {"I was there all the time": 132, "Where?": 160}, 0.5))


def three_subtitles() -> tuple[np.ndarray, np.ndarray]:
    frames, boxes = subtitled(background(FRAMES, 2), {"Where were you?": 155}, 0.7)
    return np.concatenate([frames] * 3), np.concatenate([boxes] * 3)


@pytest.mark.slow
def test_a_thing_at_the_end_of_one_box_is_no_emblem() -> None:
    frames, boxes = three_subtitles()
    frames[:FRAMES, 132:166, 45:85][~boxes[:FRAMES, 132:166, 45:85]] = 230
    assert_masked_exactly(frames, boxes)


@pytest.mark.slow
def test_a_stripe_along_every_box_is_masked() -> None:
    frames, boxes = three_subtitles()
    stripes = np.roll(boxes, 6, 1) & ~boxes
    frames[stripes] = 250, 200, 0
    assert_masked_exactly(frames, boxes | stripes)


@pytest.mark.slow
def test_a_dark_thing_that_passes_just_before_a_subtitle_is_not_its_box_on_its_way() -> None:
    frames, boxes = three_subtitles()
    frames[4:8, 132:166, 20:150] //= 4
    assert_masked_exactly(frames, boxes)


def last_mask(*subtitles: dict[Box, Box | None]) -> np.ndarray:
    """bool (H, W): the mask of the last of some subtitles; each has its lines, with the boxes that were found."""
    captions, frames = [], background(10 * len(subtitles), 0)
    edges = LetterEdges.of(frames[0, ..., 0] / 1, np.ones((HEIGHT, WIDTH), bool))
    for start, lines in zip(range(0, len(frames), 10), subtitles):
        for box, shade in lines.items():
            own = shade or box
            line = Detection("text", start, start + 10, own, np.ones((own.height, own.width), bool), 0.9)
            captions.append(Caption(line, box, edges, shade))
    lines = [caption.line for caption in with_usual_boxes(captions, footage(frames))]
    return draw(lines, len(frames) - 1, len(frames), HEIGHT, WIDTH)[0]


def completed(*shades: Box | None, last: Box = LINE) -> np.ndarray:
    return last_mask(*({LINE: shade} for shade in shades[:-1]), {last: shades[-1]})


@pytest.mark.parametrize("upper", [Box(95, 114, 130, 24), Box(135, 114, 50, 24)], ids=["one box", "a box each"])
def test_a_short_line_gets_a_box_as_other_short_ones_have_it(upper: Box) -> None:
    short = Box(140, 118, 40, 20)
    mask = last_mask(*[{short: upper, LINE: SHADE}] * 3, {short: None, LINE: SHADE})
    assert mask[upper.slices].all()
    assert mask[:130].sum() < 1.3 * upper.width * (130 - upper.y)


def test_a_single_line_does_not_get_the_top_of_second_lines() -> None:
    two = {LINE.moved(0, -22): Box(95, 112, 130, 28), LINE: Box(95, 140, 130, 24)}
    assert last_mask({LINE: SHADE}, *[two] * 5, {LINE: None})[SHADE.slices].all()


@pytest.mark.parametrize("found", [None, replace(SHADE, y=139, height=22)], ids=["none", "too low"])
def test_a_box_that_was_hard_to_see_is_like_the_others(found: Box | None) -> None:
    mask = completed(SHADE, SHADE, SHADE, found)
    assert mask[SHADE.slices].all()
    assert mask.sum() < 1.15 * SHADE.area


@pytest.mark.parametrize(
    ("others", "line"),
    [
        ([SHADE] * 2, LINE),
        ([SHADE] * 3 + [None] * 3, LINE),
        ([SHADE] * 3, LINE.moved(0, -15)),
        ([SHADE] * 3, LINE.moved(-60, 0)),
    ],
    ids=["too few", "half have none", "another row", "not centred"],
)
def test_no_box_is_made_up_without_a_rule(others: list[Box | None], line: Box) -> None:
    assert completed(*others, None, last=line).sum() == line.area
