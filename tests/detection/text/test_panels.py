"""Names on panels: each step is given the letters of a line at rest, and has to cover the panel in every frame."""

from collections.abc import Callable

import cv2
import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, left, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, trimmed
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.edges import LetterEdges
from vidinpaint.detection.text.panels.find import on_panel, own_panels
from vidinpaint.detection.text.panels.ornaments import ornaments
from vidinpaint.masks.sources.text import Text

RED = 225, 60, 60  # as bright as the background
NAME, ROLE = text_layer("Jane Miller", 50, 120, 0), text_layer("Marine biologist", 50, 148, 0)
BAR, SNUG = Box(40, 100, 190, 28), Box(42, 100, 110, 28)
FRAMES, START, STOP = 24, 8, 16


def area(*boxes: Box) -> np.ndarray:
    mask = np.zeros((HEIGHT, WIDTH), bool)
    for box in boxes:
        mask[box.slices] = True
    return mask


def painted(
    frames: np.ndarray, shape: Callable[[int], np.ndarray], opacity: float = 1, colour: tuple = RED
) -> np.ndarray:
    alpha = opacity * np.stack([shape(t) for t in range(len(frames))])[..., None]
    return np.round(frames * (1 - alpha) + np.array(colour) * alpha).astype(np.uint8)


def meanwhile(mask: np.ndarray) -> Callable[[int], np.ndarray]:
    return lambda t: mask & (START <= t < STOP)


def masks_of(frames: np.ndarray, *layers: tuple, shots: tuple = ()) -> np.ndarray:
    """bool (T, H, W): the panels that are found for lines of text, which are laid over the frames."""
    captions, found = [], []
    for layer in layers:
        frames = blend(frames, layer, lambda t: START <= t < STOP)
        line = Detection("text", START, STOP, *trimmed(Box(0, 0, WIDTH, HEIGHT), layer[1][..., 0] > 0), 0.9)
        edges = LetterEdges.of(frames[START, ..., 1] / 1, layer[1][..., 0] > 0)
        captions.append(Caption(line, line.box.expanded(3, 3, WIDTH, HEIGHT), edges))
    for caption in captions:
        others = [other.box for other in captions if other is not caption]
        found += filter(None, [on_panel(caption, others, frames[caption.line.middle])])
    panels = own_panels(footage(frames, shots), found, captions).values()
    return draw([part for panel in panels for part in (panel.at_rest, *panel.on_its_way)], 0, *frames.shape[:3])


@pytest.mark.parametrize("opacity", [1, 0.7])
def test_a_panel_that_is_as_bright_as_the_picture_is_masked_and_little_else(opacity: float) -> None:
    masks = masks_of(painted(background(FRAMES, 2), meanwhile(area(BAR)), opacity), NAME)
    assert masks[START:STOP, area(BAR)].all()
    assert masks.sum() < 1.5 * (STOP - START) * BAR.area


def test_a_slanted_end_and_stripes_in_another_colour_go_with_the_panel() -> None:
    slanted = cv2.fillPoly(
        np.zeros((HEIGHT, WIDTH), np.uint8), [np.array([[40, 100], [240, 100], [226, 127], [40, 127]])], 1
    )
    stripes = area(Box(32, 100, 8, 28), Box(40, 128, 186, 7))
    frames = painted(painted(background(FRAMES, 2), meanwhile(slanted > 0)), meanwhile(stripes), colour=(250, 220, 0))
    assert masks_of(frames, NAME)[START, stripes | (slanted > 0)].all()


def test_one_panel_behind_two_lines_is_masked_beyond_the_shorter_one() -> None:
    both = area(Box(40, 100, 190, 56))
    assert masks_of(painted(background(FRAMES, 2), meanwhile(both)), NAME, ROLE)[START, both].all()


@pytest.mark.parametrize("shift", [50, 0], ids=["slides", "grows"])
def test_a_panel_is_followed_while_it_comes_before_its_line_and_goes_after_it(shift: int) -> None:
    def shape(t: int) -> np.ndarray:
        away = max(0, START - t, t + 1 - STOP)
        return area(BAR)[:, np.minimum(np.arange(WIDTH) + away * shift, WIDTH - 1)] & (
            np.arange(WIDTH) < 230 - 50 * away
        )

    masks = masks_of(painted(background(FRAMES, 2), shape), NAME)
    assert all(masks[t, shape(t)].all() for t in range(FRAMES))
    assert not masks[[0, 1, -2, -1]].any()


def test_a_bar_that_stays_without_its_line_is_left() -> None:
    assert not masks_of(painted(background(FRAMES, 2), lambda _: area(BAR)), NAME).any()


@pytest.mark.parametrize(("panel", "is_own"), [(BAR, False), (SNUG, True)])
def test_from_cut_to_cut_only_a_panel_that_fits_its_line_is_masked(panel: Box, is_own: bool) -> None:
    frames = painted(background(FRAMES, 0), meanwhile(area(panel)))
    assert masks_of(frames, NAME, shots=((0, START), (START, STOP), (STOP, FRAMES))).any() == is_own


def test_the_black_bar_below_a_film_is_no_panel_even_if_the_picture_gets_dark() -> None:
    frames = background(FRAMES, 2)
    frames[:, 100:] = frames[STOP:] = 0
    assert not masks_of(frames, NAME, ROLE).any()


def ornaments_of(frames: np.ndarray, shots: tuple = ()) -> np.ndarray:
    """bool (T, H, W), beside a name that is shown in the frames 6:30."""
    mask = NAME[1][..., 0] > 0
    line = Detection("text", 6, 30, *trimmed(Box(0, 0, WIDTH, HEIGHT), mask), 0.9)
    frames = blend(frames, NAME, lambda t: 6 <= t < 30)
    caption = Caption(line, line.box.expanded(3, 3, WIDTH, HEIGHT), LetterEdges.of(frames[6, ..., 1] / 1, mask))
    return draw(ornaments(footage(frames, shots), [caption], []), 0, *frames.shape[:3])


@pytest.mark.parametrize("speed", [0, 2])
def test_a_disc_and_a_rule_that_come_and_go_with_a_name_are_masked(speed: int) -> None:
    disc = cv2.circle(np.zeros((HEIGHT, WIDTH), np.uint8), (30, 114), 16, 1, cv2.FILLED) > 0
    shape, far = disc | area(Box(50, 126, 150, 4)), area(Box(200, 88, 20, 14))
    masks = ornaments_of(painted(background(36, speed), lambda t: (shape | far) & (6 <= t < 30), colour=(250, 200, 0)))
    assert masks[6:30, shape].all()
    assert not masks[:, far].any()
    assert not masks[[5, 30]].any()


def test_what_stays_after_a_name_is_no_ornament() -> None:
    assert not ornaments_of(painted(background(36, 0), lambda t: area(Box(20, 100, 26, 26)) & (t >= 6))).any()


def test_what_lasts_from_cut_to_cut_is_no_ornament() -> None:
    frames = painted(background(36, 0), lambda t: area(Box(20, 100, 26, 26)) & (6 <= t < 30))
    assert ornaments_of(frames).any()
    assert not ornaments_of(frames, ((0, 6), (6, 30), (30, 36))).any()


def test_the_search_for_text_covers_a_name_on_a_coloured_panel() -> None:
    panel = np.stack([area(BAR) & (5 <= t < 35) for t in range(40)])
    frames = blend(painted(background(40, 0), lambda t: panel[t]), NAME, lambda t: 9 <= t < 31)
    assert left(panel, Text().detect(footage(frames))) == 0


def test_the_box_of_a_line_amid_others_goes_with_theirs() -> None:
    shape = area(Box(90, 40, 140, 30), Box(110, 66, 100, 30), Box(70, 92, 180, 30))
    shown = np.stack([shape & (5 <= t < 35) for t in range(40)])
    frames = painted(background(40, 1), lambda t: shown[t])
    for words, x, y in ("Try it for a", 102, 62), ("week and", 118, 87), ("see what comes", 82, 113):
        frames = blend(frames, text_layer(words, x, y, 0), lambda t: 5 <= t < 35)
    found = Text().detect(footage(frames))
    assert left(shown, found) == 0
    assert draw(found, 0, *shown.shape).sum() < 1.4 * shown.sum()


def test_two_emoji_go_with_the_caption_that_they_have_pushed_out_of_the_middle() -> None:
    emoji = area(Box(190, 132, 20, 20), Box(215, 132, 20, 20))
    shown = np.stack([emoji & (6 <= t < 34) for t in range(40)])
    frames = painted(background(40, 0), lambda t: shown[t], colour=(170, 100, 0))
    frames = blend(frames, text_layer("wait for it", 102, 150, 2), lambda t: 6 <= t < 34)
    assert left(shown, Text().detect(footage(frames))) == 0


@pytest.mark.slow
def test_a_panel_stays_or_goes_by_what_its_line_says() -> None:
    panel = np.stack([area(BAR) & (5 <= t < 35) for t in range(40)])
    clip = footage(blend(painted(background(40, 0), lambda t: panel[t]), NAME, lambda t: 9 <= t < 31))
    assert not Text(keep_matching="Jane").detect(clip)
    assert left(panel, Text(matching="Jane").detect(clip)) == 0
