import cv2
import numpy as np
import pytest

from tests.marks.scene import blended
from tests.scenes import pan, psnr
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import unblend

H, W = 201, 303  # no multiples of a factor
BOX = np.pad(np.ones((H - 48, W - 48), bool), 24)
PLATE = cv2.fillPoly(np.zeros((H, W), np.uint8), [np.array([(35, 48), (270, 33), (273, 150), (40, 169)])], 1) > 0
"""Askew: no panel."""
TRUTH = pan(16, H, W, 9.0, 4.0)


def restored(colour: np.ndarray) -> np.ndarray:
    alpha = np.float32(0.45) * PLATE
    frames = blended(TRUTH, Template(alpha, colour, 0 * alpha))
    return unblend(frames, estimate(frames, BOX).template, subsampled=False)[0]


@pytest.mark.parametrize("colour", [(1, 1, 1), (0, 0, 0), (0.1, 0.2, 0.8)])
def test_a_plate_is_un_blended_to_its_middle(colour: tuple[float, float, float]) -> None:
    assert psnr(restored(np.full((H, W, 3), colour, np.float32)), TRUTH, np.tile(PLATE, (16, 1, 1))) > 29


@pytest.mark.parametrize("size", [24, 70])
def test_letters_on_a_plate_go_with_it(size: int) -> None:
    letters = np.zeros((H, W, 3), np.uint8)
    cv2.putText(letters, "TV 4", (70, 125), (255, 255, 255), cv2.FontFace("sans"), size, 700)
    assert psnr(restored(letters / np.float32(255)), TRUTH, np.tile(letters[..., 0] > 0, (16, 1, 1))) > 22


def test_what_looks_like_a_plate_only_at_a_reduced_size_is_none(monkeypatch: pytest.MonkeyPatch) -> None:
    page = np.zeros((H, W), np.uint8)
    for y in range(50, 170, 17):
        cv2.putText(page, "all rights are reserved here", (40, y), (255, 255, 255), cv2.FontFace("sans"), 17, 500)
    alpha = np.float32(0.3 / 255) * page
    frames = blended(TRUTH, Template(alpha, np.ones((H, W, 3), np.float32), 0 * alpha))
    monkeypatch.setattr("vidinpaint.marks.large_marks._doubt", lambda _, factor: -factor)
    left = np.diff(unblend(frames, estimate(frames, BOX).template)[0] - TRUTH, axis=2)
    assert left.std() < 0.5 * np.diff(frames - TRUTH, axis=2).std()
