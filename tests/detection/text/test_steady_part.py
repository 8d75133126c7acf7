"""A caption before a banner that passes: one box is drawn around both, and only the caption may go."""

import cv2
import numpy as np

from tests.detection.text.subtitles import HEIGHT, WIDTH, blend, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.glyphs import Glyphs, glyphs_of
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.probability_map import level_lines
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.steady_part import steady_part
from vidinpaint.masks.sources.text import Text

FRAMES = 24
CAPTION = text_layer("We drove all night", 75, 95, 2)


def seen_in(box: Box) -> tuple[Look, Glyphs]:
    frames = np.full((FRAMES, HEIGHT, WIDTH, 3), 90, np.uint8)
    for t, frame in enumerate(frames):
        cv2.putText(frame, "HOME OF MEN", (-7 * t, 110), cv2.FONT_HERSHEY_DUPLEX, 2.4, (190, 190, 190), 9)
    track = Track(box, 0, FRAMES - 1, 0.9, -1, FRAMES, (0, FRAMES - 1))
    look = Look(track, Box(0, 0, WIDTH, HEIGHT), np.arange(FRAMES), blend(frames, CAPTION, lambda _: 1)[..., 0])
    glyphs = glyphs_of(look, np.ones(FRAMES, np.float32), 0, FRAMES, [], GlyphNetwork())
    assert glyphs is not None
    return look, glyphs


def test_the_box_of_the_banner_shrinks_to_the_caption() -> None:
    box = steady_part(*seen_in(Box(0, 48, WIDTH, 74)), level_lines(Text().finder()))
    assert box is not None
    assert box.height < 35
    assert CAPTION[1][box.slices].sum() > 0.9 * CAPTION[1].sum()


def test_the_letters_of_the_caption_are_no_smear() -> None:
    assert not seen_in(Box(70, 77, 180, 26))[1].is_smear
