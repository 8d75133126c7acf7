"""The copies of a repeated mark tell its pixels and its template together, from one still picture."""

import numpy as np
import pytest

from tests.marks.tiles.scene import LATTICE, LETTERS, H, W, clutter, marked, rgb
from vidinpaint.marks.tiles.strokes import strokes_of
from vidinpaint.marks.tiles.template import tiled_template
from vidinpaint.marks.unblending import unblend
from vidinpaint.numerics.morphology import dilate

SNOW = np.where(np.indices((H, W))[1] > W // 3, 1, clutter()).astype(np.float32)
SHADOWED = np.maximum(LETTERS, np.roll(LETTERS, (2, 2), (0, 1)))
CASES = pytest.mark.parametrize(
    ("ground", "cover", "grey"),
    [
        (clutter(), LETTERS, 1),
        (clutter(), LETTERS, 0),
        (clutter(), SHADOWED, LETTERS / np.maximum(SHADOWED, 1e-6)),
        (SNOW, LETTERS, 1),
    ],
    ids=["white", "black", "with a shadow", "white, mostly on snow"],
)


@CASES
def test_the_strokes_are_found_and_little_else(ground: np.ndarray, cover: np.ndarray, grey: float) -> None:
    strokes = strokes_of(marked(ground, 0.35 * cover, grey), LATTICE)
    assert dilate(strokes, 1)[cover > 0.5].mean() > 0.95
    assert strokes[~dilate(cover > 0, 2)].mean() < 0.01


@CASES
def test_the_template_takes_the_mark_away(ground: np.ndarray, cover: np.ndarray, grey: float) -> None:
    picture = rgb(marked(ground, 0.35 * cover, grey))[None]
    clean, _ = unblend(picture, tiled_template(picture, dilate(cover > 0, 2), LATTICE), subsampled=False)
    assert (clean - rgb(ground)).std() < 0.3 * (picture - rgb(ground)).std()


def test_missing_copies_do_not_make_the_others_fainter() -> None:
    cover = LETTERS * (np.indices((H, W))[0] < 0.65 * H)
    picture = rgb(marked(clutter(0.02), 0.35 * cover))[None]
    alpha = tiled_template(picture, dilate(cover > 0, 2), LATTICE).alpha
    assert alpha[cover > 0.9].mean() == pytest.approx(0.35, abs=0.04)
    assert not alpha[-H // 4 :].any()
