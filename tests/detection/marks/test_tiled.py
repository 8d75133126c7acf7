"""A repeated mark is told from a pattern that belongs to the picture."""

import numpy as np
import pytest

from tests.marks.tiles.scene import LETTERS, H, W, clutter, marked, places, rgb, words
from vidinpaint.core.window import Box
from vidinpaint.detection.marks.tiled import tiled_pixels
from vidinpaint.detection.marks.view import view_in
from vidinpaint.marks.tiles.search import find_lattice
from vidinpaint.numerics.morphology import dilate


def found_in(luma: np.ndarray) -> np.ndarray | None:
    frames = np.rint(255 * rgb(luma)).astype(np.uint8)[None].repeat(8, 0)
    return tiled_pixels(view_in(frames, Box(0, 0, W, H), 1))


def test_faint_letters_before_still_clutter_are_found() -> None:
    pixels = found_in(marked(clutter(), 0.25 * LETTERS))
    assert pixels is not None
    assert dilate(pixels, 1)[LETTERS > 0.5].mean() > 0.95


def test_nothing_is_masked_where_copies_are_missing() -> None:
    cover = words(places()[np.random.default_rng(0).random(len(places())) < 0.8])
    pixels = found_in(marked(clutter(0.02), 0.35 * cover))
    assert pixels is not None
    assert dilate(pixels, 1)[cover > 0.5].mean() > 0.95
    assert pixels[(LETTERS - cover) > 0.5].mean() < 0.1


LIGHT = np.linspace(0.7, 1.3, W, dtype=np.float32)
JOINTS = (np.indices((H, W)) % np.array([40, 70])[:, None, None] < 2).any(0)


def test_faint_lines_before_a_plain_wall_are_found() -> None:
    assert found_in(marked(np.full((H, W), 0.6) * LIGHT, 0.2 * JOINTS)) is not None


def behind_someone(pattern: np.ndarray) -> np.ndarray:
    luma = marked(np.full((H, W), 0.4), 0.35 * pattern) * LIGHT
    luma[80:, 150:330] = clutter()[80:, 150:330]
    return luma


SCATTERED = marked(np.zeros((H, W)), 0.5 * words(np.random.default_rng(1).uniform(0, (W - 60, H - 20), (9, 2))))


@pytest.mark.parametrize(
    "luma",
    [behind_someone(LETTERS), behind_someone(JOINTS), marked(np.ones((H, W)), LETTERS, 0), SCATTERED],
    ids=["a wallpaper", "a tiled wall", "a table on a page", "labels, three of them as on a lattice"],
)
def test_a_pattern_of_the_picture_is_left(luma: np.ndarray) -> None:
    assert find_lattice(luma) is not None
    assert found_in(luma) is None
