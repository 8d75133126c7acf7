"""Black bars are found to the pixel, and crops end at them."""

import numpy as np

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


def test_crops_of_masks_in_the_picture_end_at_the_bars() -> None:
    inside, across = Box(100, 70, 60, 20), Box(100, 50, 60, 40)
    between = Box(0, 62, 854, 354)
    assert find_crops([(inside,)], 854, 480, 64, picture=between) == (Box(36, 62, 188, 128),)
    assert find_crops([(across,)], 854, 480, 64, picture=between) == find_crops([(across,)], 854, 480, 64)
