import cv2
import numpy as np
import pytest

from tests.marks.scene import blended
from tests.scenes import pan, psnr
from vidinpaint.marks.band import as_band
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import unblend

H, W = 201, 303  # no multiples of a factor
BOX, PLATE = np.zeros((2, H, W), bool)
BOX[24:-24, 24:-24], PLATE[33:-32, 35:-30] = True, True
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


@pytest.mark.parametrize("bottom", [170, H])
def test_a_band_across_the_frame_is_un_blended(bottom: int) -> None:
    band, box = np.zeros((2, H, W), bool)
    band[110:bottom], box[102 : bottom + 8] = True, True
    alpha = np.float32(0.5) * band
    frames = blended(TRUTH, Template(alpha, np.zeros((H, W, 3), np.float32), 0 * alpha))
    found = unblend(frames, estimate(frames, box).template, subsampled=False)[0]
    assert psnr(found, TRUTH, np.tile(band, (16, 1, 1))) > 29


def test_a_wide_box_without_a_band_has_none() -> None:
    box = np.zeros((H, W), bool)
    box[102:] = True
    assert as_band(TRUTH, box) is None
