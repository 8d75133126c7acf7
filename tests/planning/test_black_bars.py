"""Black bars are found to the pixel, and crops end at them."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan
from vidinpaint.core.clip import PixelFormat
from vidinpaint.core.window import Box
from vidinpaint.planning.black_bars import BlackBars
from vidinpaint.planning.crops import find_crops
from vidinpaint.video.thumbnails import thumbnail

GREY = PixelFormat("gray", "grey")


def picture(frames: list[np.ndarray]) -> Box | None:
    bars = BlackBars()
    for pts, frame in enumerate(frames):
        bars.watch(pts, thumbnail([frame], GREY, 72))
    return bars.picture(lambda pts: frames[pts])


def test_bars_are_found_although_frames_are_dark_and_a_bar_holds_a_logo() -> None:
    rng = np.random.default_rng(0)
    frames = [np.full((480, 854), 16, np.uint8) for _ in range(5)]
    for brightness, frame in zip((1, 30, 200, 60, 1), frames):
        frame[61:417] += rng.integers(0, brightness, (356, 854), dtype=np.uint8)
        frame[430:460, 20:80] = 200
    assert picture(frames) == Box(0, 62, 854, 354)


def test_neither_a_dark_clip_nor_one_without_bars_has_any() -> None:
    rng = np.random.default_rng(0)
    dark = np.full((240, 432), 20, np.uint8)
    lamp = dark.copy()
    lamp[100:140, 200:240] = 255
    assert picture([dark]) is None
    assert picture([lamp]) is None
    assert picture([rng.integers(0, 255, (240, 432), dtype=np.uint8)]) is None


@pytest.mark.parametrize("quarters", [0, 1, 2, 3])
def test_a_bar_with_subtitles_across_its_edge_is_as_wide_as_the_opposite_one(quarters: int) -> None:
    frame = np.full((480, 480), 16, np.uint8)
    frame[60:420] = 120
    cv2.putText(frame, "a subtitle", (40, 445), cv2.FONT_HERSHEY_SIMPLEX, 2.4, 255, 8)
    expected = Box(60, 0, 360, 480) if quarters % 2 else Box(0, 60, 480, 360)
    assert picture([np.ascontiguousarray(np.rot90(frame, quarters))]) == expected


def test_a_bar_through_which_a_ticker_runs_is_as_wide_as_the_opposite_one() -> None:
    frames = [np.full((480, 854), 16, np.uint8) for _ in range(20)]
    for number, frame in enumerate(frames):
        frame[40:440] = 120
        cv2.putText(frame, "rain in the north " * 9, (-7 * number, 465), cv2.FONT_HERSHEY_SIMPLEX, 0.8, 255, 2)
    assert picture(frames) == Box(0, 40, 854, 400)


def test_a_dark_corner_opposite_a_bar_is_none() -> None:
    frame = np.full((480, 854), 120, np.uint8)
    frame[:60] = frame[380:, :200] = 16
    assert picture([frame]) == Box(0, 60, 854, 420)


def test_crops_end_at_the_bars() -> None:
    inside, across, whole_bar = Box(100, 70, 60, 20), Box(100, 50, 60, 40), Box(10, 0, 840, 70)
    between = Box(0, 62, 854, 354)
    assert find_crops([(inside,)], 854, 480, 64, picture=between) == (Box(36, 62, 188, 128),)
    assert find_crops([(across,)], 854, 480, 64, picture=between) == (Box(36, 0, 188, 62), Box(36, 62, 188, 128))
    assert find_crops([(whole_bar,)], 854, 480, 64, picture=between) == find_crops([(whole_bar,)], 854, 480, 64)
    assert find_crops([(Box(0, 420, 854, 54),)], 854, 480, 64, picture=between) == (Box(0, 416, 854, 64),)


@pytest.mark.parametrize("length", [6, 12])
def test_under_a_mask_across_the_edge_the_bar_stays_black_and_the_picture_bright(length: int) -> None:
    frames = np.rint(130 + 100 * pan(12, 120, 200, 1.0)).astype(np.uint8)
    masks = box_masks(12, 120, 200, (50, 88, 100, 22))
    frames[:, :20] = frames[:, 100:] = 0
    frames[masks] = 255
    result = vidinpaint.inpaint(frames, masks, grow=0, settings=[f"plan.length={length}"])
    assert result[:, 100:].max() <= 2
    assert result[:, 20:100].min() > 110
