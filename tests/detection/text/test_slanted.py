"""Text that is not level is found in a turned view, and its masks are turned back."""

from dataclasses import replace

import cv2
import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, left, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, packed, trimmed
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.slanted.find import views_of
from vidinpaint.detection.text.slanted.slant import Slant
from vidinpaint.detection.text.slanted.stays import stays_among
from vidinpaint.detection.text.slanted.view import View
from vidinpaint.masks.sources.text import Text

FRAMES, FRAME = 40, Box(0, 0, WIDTH, HEIGHT)


def turned_text(degrees: float, y: int = 90) -> tuple[np.ndarray, np.ndarray]:
    """As `text_layer`, turned clockwise around the middle of the line, which is at that row."""
    colour, opacity = text_layer("BEST DAY", 120, y + 5, 1)
    turn = cv2.getRotationMatrix2D((160, y), -degrees, 1.7)
    return cv2.warpAffine(colour, turn, (WIDTH, HEIGHT)), cv2.warpAffine(opacity, turn, (WIDTH, HEIGHT))[..., None]


def seen(x: float = 100, y: float = 90, degrees: float = 20, length: float = 120) -> Found:
    slant = Slant(x, y, length, 20, degrees)
    return Found(Box(*cv2.boundingRect(slant.corners())), 0.9, slant)


@pytest.mark.parametrize("degrees", [-20, 90])
def test_a_slanted_line_is_masked_closely_in_its_frames_and_read(degrees: float) -> None:
    layer = turned_text(degrees)
    frames = blend(background(FRAMES, 2), layer, lambda t: 6 <= t < 34)
    text = np.stack([(layer[1][..., 0] > 0.3) & (6 <= t < 34) for t in range(FRAMES)])
    found = Text(size=WIDTH, matching="best").detect(footage(frames))
    assert left(text, found) < 0.01
    assert draw(found, 0, *text.shape).sum() < 2.2 * text.sum()


def test_a_slanted_sign_stays_even_where_subtitles_are_unless_the_scene_counts() -> None:
    still = footage(blend(background(22, 0), turned_text(15, 135), lambda _: 1))
    assert not Text(size=WIDTH).detect(still)
    assert Text(size=WIDTH, scene=True).detect(still)


def test_a_line_stays_if_it_is_seen_again_at_its_place_and_angle() -> None:
    (stay,) = stays_among({0: [seen()], 10: [], 20: [seen(110, 94, 21)], 30: [seen(y=110)], 40: [seen(degrees=30)]})
    assert stay.frames() == (0, 21)
    assert not stays_among({0: [seen(length=30)], 10: [seen(length=30)]})
    assert not stays_among({0: [seen()], **{frame: [] for frame in range(1, 5)}, 5: [seen()]})


def test_parallel_lines_beside_one_another_share_a_view() -> None:
    lines = [seen(), seen(92, 115), seen(250, 40), seen(degrees=-30)]
    views = views_of(footage(background(FRAMES, 0)), stays_among({0: lines, 10: lines}))
    assert [view.lines.height > 40 for view in views] == [True, False, False]


@pytest.mark.parametrize("degrees", [-35, 89])
def test_what_a_view_shows_is_turned_back_to_where_and_when_it_is(degrees: float) -> None:
    frames = np.zeros((5, HEIGHT, WIDTH, 3), np.uint8)
    frames[3, 80:92, 95:115] = frames[4, 95:99, 90:100] = 255
    view = View.of([Slant(100, 90, 120, 20, degrees)], 3, 5)
    (box, mask), (later, other) = (
        trimmed(Box(0, 0, view.width, view.height), grey > 127) for grey in view.footage(footage(frames)).grey(0, 2)
    )
    line = Detection("text", 0, 2, box, mask, 1)
    line = replace(line, path=((box.x, box.y), (later.x, later.y)), shapes=(packed(mask), packed(other)))
    back = view.turned_back(line, FRAME)
    assert back is not None
    assert left(frames[..., 0] > 0, [back]) < 0.03
    assert draw([back], 0, 5, HEIGHT, WIDTH).sum() < 1.3 * np.count_nonzero(frames[..., 0])


def test_what_lies_beyond_the_frame_is_dropped() -> None:
    view = View.of([Slant(10, 10, 120, 20, 30)], 0, 1)
    assert view.turned_back(Detection("text", 0, 1, Box(0, 0, 4, 4), np.ones((4, 4), bool), 1), FRAME) is None
