"""`watermark_removal` with a box around a panel."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan, psnr

T, H, W = 24, 112, 224
BOX = "24,28,172,56"
PANEL = np.s_[34:78, 30:190]


def _with_panel(clean: np.ndarray, opacity: float, widths: list[int]) -> np.ndarray:
    """uint8 (T, H, W, 3): white letters on a dark panel, of which each frame shows so many columns."""
    page = np.zeros((H, W, 3), np.uint8)
    cv2.putText(page, "Maria Lang", (42, 64), (255, 255, 255), cv2.FontFace("sans"), 22, 600)
    shown, frames = (1 - opacity) * clean + opacity * 12, clean.copy()
    shown += page / 255 * (255 - shown)
    for frame, whole, width in zip(frames, shown, widths):
        frame[PANEL][:, :width] = np.rint(whole[PANEL][:, :width])
    return frames


def _scene(speed: float) -> np.ndarray:
    return np.rint(255 * (0.2 + 0.5 * pan(T, H, W, speed, 0.0))).astype(np.uint8)


def test_what_shows_through_a_panel_is_kept() -> None:
    """Nothing moves, so that no other frame shows it."""
    clean, spot = _scene(0.0), np.zeros((T, H, W), bool)
    spot[:, 38:50, 168:184] = True
    clean[spot] = 170, 70, 60
    result = vidinpaint.inpaint(_with_panel(clean, 0.5, [160] * T), BOX, pipeline="watermark_removal")
    assert np.abs(result[spot].mean(0) - (170, 70, 60)).max() < 25
    assert psnr(result / 255, clean / 255, np.ones_like(spot)) > 29


@pytest.mark.slow
@pytest.mark.parametrize("opacity", [0.6, 1.0])
def test_a_panel_that_is_wiped_in_goes_and_earlier_frames_stay(opacity: float) -> None:
    clean = _scene(4.0)
    frames = _with_panel(clean, opacity, [0] * 7 + [40, 80, 120] + [160] * 14)
    result = vidinpaint.inpaint(frames, BOX, pipeline="watermark_removal")
    assert (result[:2] == clean[:2]).all()
    assert np.abs(result.astype(int) - clean).max() < 70


@pytest.mark.slow
def test_a_box_for_some_seconds_is_inpainted_only_then() -> None:
    clean = _scene(1.0)
    frames = _with_panel(clean, 1.0, [0] * 5 + [160] * 15 + [0] * 4)
    result = vidinpaint.inpaint(frames, f"{BOX}@0.2-0.8", pipeline="watermark_removal")
    assert (result[:5] == clean[:5]).all()
    assert np.abs(result.astype(int) - clean).max() < 70
