"""A lens's vignetting is measured where the camera moves, and is not taken for the shadow of an object."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.exposure_change import Thumbnail
from vidinpaint.propagation.vignetting import vignetting_of

T, H, W = 24, 180, 320


def filmed(strength: float, speed: float = 5.0) -> np.ndarray:
    rows, columns = np.mgrid[:H, :W] + 0.5
    squares = ((2 * columns - W) ** 2 + (2 * rows - H) ** 2) / (W**2 + H**2)
    return ((0.45 + 0.4 * pan(T, H, W, speed)) * np.exp(-strength * squares)[..., None]).astype(np.float32)


def measured(frames: np.ndarray) -> float:
    small = [cv2.resize(frame, (W // 4, H // 4), interpolation=cv2.INTER_AREA) for frame in frames]
    return vignetting_of([Thumbnail.of(one, np.ones(one.shape[:2], np.float32)) for one in small], Dis().between)


def test_the_strength_is_measured_although_the_exposure_drifts() -> None:
    drift = np.linspace(1, 0.8, T, dtype=np.float32)[:, None, None, None]
    assert measured(filmed(0.4) * drift) == pytest.approx(0.4, abs=0.05)


@pytest.mark.parametrize(("strength", "speed"), [(0.0, 5.0), (0.4, 0.0)])
def test_there_is_none_without_one_or_without_motion(strength: float, speed: float) -> None:
    assert measured(filmed(strength, speed)) == 0


def test_a_crop_becomes_even_and_is_restored() -> None:
    crop, part = Box(20, 10, 120, 100), Box(30, 40, 50, 20)
    given, even = (filmed(strength)[:2, *crop.slices] for strength in (0.4, 0.0))
    none = Levels.none(2)
    levels = Levels(none.gain, none.offset, 0.4).placed(crop, (W, H), given.shape[1:3])
    frames, piece = given.copy(), given[:, *part.slices].copy()
    levels.level(frames)
    levels.part(part).level(piece)
    assert np.ptp(frames / even) < 1e-4
    assert np.array_equal(piece, frames[:, *part.slices])
    levels.restore(frames)
    assert np.abs(frames - given).max() < 1e-5


@pytest.mark.slow
def test_the_dark_corner_beside_an_object_is_no_shadow() -> None:
    truth, (rows, columns) = filmed(0.6), np.mgrid[:H, :W]
    masks = np.stack([np.hypot(columns - 70 - t // 2, rows - 120) < 36 for t in range(T)])
    share = np.stack([cv2.GaussianBlur(mask.astype(np.float32), (0, 0), 1.5) for mask in masks])[..., None]
    result = vidinpaint.inpaint(np.rint(255 * truth * (1 - share)).astype(np.uint8), masks)
    assert np.abs(result - 255 * truth)[dilate(masks, 30)].mean() < 1.5
