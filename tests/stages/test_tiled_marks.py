"""A mark that is repeated all over a still picture is found in all copies, which tell its template together."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.detection.text.subtitles import footage
from tests.marks.tiles.scene import places, words
from tests.scenes import psnr
from vidinpaint.detection.detection import draw
from vidinpaint.detection.marks import recognised
from vidinpaint.detection.marks.find import find_marks
from vidinpaint.numerics.morphology import dilate
from vidinpaint.stages import marks, unblend

pytestmark = pytest.mark.usefixtures("remembering_networks")

H, W = 200, 320
LETTERS = words(places(np.array([[110.0, 0.0], [55.0, 66.0]])) + np.array([8, 16]), size=(W, H))
ALPHA = 0.35 * LETTERS[..., None]


def scene() -> np.ndarray:
    """float32 (H, W, 3): plain, but for clutter in which the network hardly sees a copy."""
    noise = np.random.default_rng(0).normal(size=(H, W, 3)).astype(np.float32)
    smooth, fine = (cv2.GaussianBlur(noise, (0, 0), sigma) for sigma in (20, 1.5))
    picture = 0.4 + 0.08 * smooth / smooth.std()
    picture[CLUTTER] += 0.2 * (fine / fine.std())[CLUTTER][..., :1]
    return picture.clip(0, 1)


CLUTTER = np.s_[70:125, 160:250]
TRUTH = np.repeat(scene()[None], 12, axis=0)
MARKED = np.rint(255 * (TRUTH * (1 - ALPHA) + ALPHA)).astype(np.uint8)


def quality(clean: np.ndarray, part: tuple[slice, slice] = np.s_[:, :]) -> float:
    where = np.zeros(MARKED.shape[:3], bool)
    where[:, *part] = LETTERS[part] > 0.1
    return psnr(clean / 255, TRUTH, where)


def removed(mask: object) -> np.ndarray:
    return vidinpaint.inpaint(MARKED, mask, pipeline="watermark_removal")


def test_all_copies_are_found_and_nothing_else_changes() -> None:
    clean = removed("mark")
    assert quality(clean) > 32
    assert not (clean != MARKED)[:, ~dilate(LETTERS > 0, 6)].any()


@pytest.mark.slow
def test_copies_that_are_there_for_a_while_are_timed() -> None:
    frames = np.concatenate([np.repeat(np.rint(255 * TRUTH[:1]).astype(np.uint8), 24, axis=0), MARKED])
    found = find_marks(footage(frames), lambda _: [])
    assert {mark.frames() for mark in found} == {(24, 36)}
    assert all(mark.repeated for mark in found)
    assert draw(found, 30, 31, H, W)[0][LETTERS > 0.1].mean() > 0.98


@pytest.mark.slow
def test_a_copy_before_clutter_gains_from_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    shared = removed(dilate(LETTERS > 0, 3))
    monkeypatch.setattr(marks, "shared_templates", lambda *_: {})
    assert quality(shared, CLUTTER) > quality(removed(dilate(LETTERS > 0, 3)), CLUTTER) + 4


@pytest.mark.slow
def test_a_large_mark_is_restored_in_pieces_without_seams(monkeypatch: pytest.MonkeyPatch) -> None:
    whole = removed(dilate(LETTERS > 0, 3))
    monkeypatch.setattr(unblend, "WHOLE", 0)
    monkeypatch.setattr(unblend, "PIECE", 64)
    in_pieces = removed(dilate(LETTERS > 0, 3))
    assert 0 < cv2.absdiff(in_pieces[0], whole[0]).max() < 12
    assert quality(in_pieces) > quality(whole) - 0.5


def test_copies_that_are_known_are_not_searched_again_in_parts_of_a_long_clip(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recognised, "LONG", 12)
    monkeypatch.setattr(recognised, "view_in", lambda *_: pytest.fail("a part was searched"))
    assert {mark.frames() for mark in find_marks(footage(np.tile(MARKED, (2, 1, 1, 1))), lambda _: [])} == {(0, 24)}
