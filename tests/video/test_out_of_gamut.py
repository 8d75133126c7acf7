"""Codes beyond the range of RGB: a mask in them must not show, whichever matrix or grading follows."""

from fractions import Fraction

import numpy as np
import pytest

from tests.video.clips import pixel_format
from vidinpaint.core.clip import Clip, Colour
from vidinpaint.core.window import Box
from vidinpaint.video.pixels.colour import composite_into_planes, rgb_from_planes

SIDE, WHOLE = 64, Box(0, 0, 64, 64)
MASKS = np.pad(np.ones((1, 24, 24), bool), ((0, 0), (20, 20), (20, 20)))
DEEP_WATER, BRIGHT_SKY, BELOW_BLACK, GREY = (95, 205, 55), (250, 128, 128), (6, 128, 128), (120, 128, 128)


def plain(name: str, codes: tuple[int, int, int]) -> Clip:
    format = pixel_format(name)
    planes = tuple(
        np.full((1, *format.plane_shape(index, SIDE, SIDE)), code << format.bits - 8, format.dtype)
        for index, code in enumerate(codes)
    )
    return Clip(planes, format, Colour("bt709"), np.zeros(1, np.int64), Fraction(1))


def written(clip: Clip, pixels: np.ndarray) -> np.ndarray:
    """The least and the largest code (3, 2) of each plane after compositing, in units of 8 bits."""
    composite_into_planes(clip.planes, clip.format, clip.colour, WHOLE, pixels, MASKS)
    return np.array([[plane.min(), plane.max()] for plane in clip.planes]) / 2 ** (clip.format.bits - 8)


@pytest.mark.parametrize("name", ["yuv420p", "yuv422p10le", "yuv444p"])
@pytest.mark.parametrize("codes", [DEEP_WATER, BRIGHT_SKY, BELOW_BLACK])
def test_a_mask_gets_the_codes_of_its_surroundings(name, codes):
    clip = plain(name, codes)
    pixels = rgb_from_planes(clip, WHOLE)
    clip.planes[0][MASKS] = 128  # a logo
    assert np.abs(written(clip, pixels) - np.array(codes)[:, None]).max() <= 1


def test_colours_within_the_range_stay_as_they_were_inpainted():
    clip = plain("yuv444p", DEEP_WATER)
    pixels = rgb_from_planes(clip, WHOLE)
    pixels[0, 28:36, 28:36] = 0.3, 0.5, 0.4  # a fish
    written(clip, pixels)
    assert np.abs(rgb_from_planes(clip, WHOLE) - pixels).max() < 2 / 255


def test_the_excess_of_what_was_removed_does_not_come_back():
    clip = plain("yuv420p", (235, 128, 128))
    clip.planes[0][MASKS] = 254
    assert written(clip, np.ones((1, SIDE, SIDE, 3), np.float32))[0].tolist() == [235, 235]


def test_a_sky_goes_on_as_bright_as_it_is_though_darker_ground_is_beside_the_mask():
    clip = plain("yuv444p", BRIGHT_SKY)
    clip.planes[0][:, 32:] = GREY[0]
    expected = clip.planes[0].astype(int)
    written(clip, rgb_from_planes(clip, WHOLE))
    assert np.abs(clip.planes[0] - expected).max() <= 1
