"""The network for the pixels of text: tight masks, also where letters change their colour; other files are refused."""

from pathlib import Path

import numpy as np
import pytest

from tests.detection.text.subtitles import background, blend, footage, text_layer
from vidinpaint.core.errors import WeightsError
from vidinpaint.detection.detection import draw
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.masks.sources.text import Text
from vidinpaint.numerics.morphology import dilate

FRAMES = 40


def test_letters_that_change_their_colour_are_masked_tightly() -> None:
    colour, opacity = text_layer("Where were you?", 80, 150, 3)
    frames = blend(background(FRAMES, 3), (colour, opacity), lambda frame: float(8 <= frame < 33))
    text = opacity[..., 0] > 0.1
    for frame in range(8, 33):
        columns = slice(0, 80 + (frame - 8) * 7)
        letters = frames[frame, :, columns]
        letters[(colour[:, columns] > 200).all(-1) & text[:, columns]] = (255, 180, 40)
    mask = draw(Text().detect(footage(frames)), 20, 21, *frames.shape[1:3])[0]
    assert (mask & text).sum() >= 0.97 * text.sum()
    assert (mask & ~text).sum() <= 1.5 * text.sum()


def test_the_line_before_is_not_masked_with_the_next_one() -> None:
    before, layer = text_layer("Where were you today?", 50, 150, 1), text_layer("I sat in it till ten", 70, 150, 1)
    frames = blend(blend(background(FRAMES, 0), before, lambda t: float(t < 20)), layer, lambda t: float(t >= 20))
    mask, text = draw(Text().detect(footage(frames)), 30, 31, *frames.shape[1:3])[0], layer[1][..., 0] > 0.1
    assert mask[text].mean() >= 0.99
    assert (mask & ~dilate(text, 3)).sum() <= 0.05 * text.sum()


def test_another_network_is_refused(tmp_path: Path) -> None:
    path = tmp_path / "glyphs.onnx"
    path.write_bytes(np.arange(100, dtype=np.uint8).tobytes())
    with pytest.raises(WeightsError, match="our network for glyphs"):
        GlyphNetwork(path)
