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
def test_boxes_that_overlap_are_masked_to_their_corners(words: tuple[str, str]) -> None:
    assert_masked_exactly(*subtitled(background(FRAMES, 2), dict(zip(words, (138, 160))), 0.6))


def three_subtitles() -> tuple[np.ndarray, np.ndarray]:
    frames, boxes = subtitled(background(FRAMES, 2), {"Where were you?": 155}, 0.7)
    return np.concatenate([frames] * 3), np.concatenate([boxes] * 3)


def test_a_thing_at_the_end_of_one_box_is_no_emblem() -> None:
    frames, boxes = three_subtitles()
    frames[:FRAMES, 132:166, 45:85][~boxes[:FRAMES, 132:166, 45:85]] = 230
    assert_masked_exactly(frames, boxes)


def test_a_stripe_along_every_box_is_masked() -> None:
    frames, boxes = three_subtitles()
    stripes = np.roll(boxes, 6, 1) & ~boxes
    frames[stripes] = 250, 200, 0
    assert_masked_exactly(frames, boxes | stripes)


def test_a_dark_thing_that_passes_just_before_a_subtitle_is_not_its_box_on_its_way() -> None:
    frames, boxes = three_subtitles()
    frames[4:8, 132:166, 20:150] //= 4
    assert_masked_exactly(frames, boxes)


def completed(*shades: Box | None, last: Box = LINE) -> np.ndarray:
    """bool (H, W): the mask of the last of some subtitles, in which these boxes were found."""
    captions, frames = [], background(len(shades), 0)
    for frame, (shade, box) in enumerate(zip(shades, [*[LINE] * (len(shades) - 1), last])):
        masked = shade or box
        line = Detection("text", frame, frame + 1, masked, np.ones((masked.height, masked.width), bool), 0.9)
        edges = LetterEdges.of(frames[0, ..., 0] / 1, np.ones((HEIGHT, WIDTH), bool))
        captions.append(Caption(line, box, edges, shade))
    return with_usual_boxes(captions, footage(frames))[-1].line.drawn(Box(0, 0, WIDTH, HEIGHT))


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
