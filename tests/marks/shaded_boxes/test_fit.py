"""A shade is measured against an inpainted picture that is partly wrong; nothing else is taken for the picture."""

import numpy as np
import pytest

from tests.detection.text.subtitles import background, text_layer
from vidinpaint.marks.shaded_boxes.fit import fit_shade

BOX = np.s_[130:170, 40:280]
PICTURE = (background(12, 5)[:, *BOX] / 255).astype(np.float32)
COLOUR, OPACITY = (each[BOX] for each in text_layer("Who is there?", 90, 156, 2))
MASK = np.ones(PICTURE.shape[1:3], bool)


def boxed(gain: float | np.ndarray, light: float | tuple[float, ...] = 0.0) -> np.ndarray:
    noise = np.random.default_rng(0).normal(0, 1 / 255, PICTURE.shape)
    return ((gain * PICTURE + light) * (1 - OPACITY) + COLOUR / 255 * OPACITY + noise).astype(np.float32)


@pytest.mark.parametrize(("gain", "light"), [(0.5, 0.0), (0.25, 0.025), (0.7, 0.0)])
def test_gain_and_light_are_found_beside_wrong_pixels(gain: float, light: float) -> None:
    guess = PICTURE.copy()
    guess[:4, :, :80] = 0.9
    shade = fit_shade(boxed(gain, light), guess, MASK)
    assert shade is not None
    assert (shade.gain, shade.light) == pytest.approx((gain, light), abs=0.02)
    assert shade.shown[:, :40].mean() > 0.7
    assert not (shade.shown & (OPACITY[..., 0] > 0.3)).any()


def test_what_has_another_shade_is_not_the_picture() -> None:
    gain = np.full((*MASK.shape, 1), 0.5)
    gain[:6, 50:150], gain[20:, 200:] = 0.25, 1.0  # the box of another line; a mask that is too large
    observed = boxed(gain)
    observed[:, 10:30, 10:30] = 0.22  # an emblem, as bright as the shaded picture
    shade = fit_shade(observed, PICTURE, MASK)
    assert shade is not None
    assert not shade.shown[gain[..., 0] != 0.5].any()
    assert shade.shown[10:30, 10:30].mean() < 0.1


@pytest.mark.parametrize(("gain", "light"), [(0.0, 0.2), (0.0, 0.0), (0.5, (0.0, 0.05, 0.2)), (1.0, 0.0)])
def test_opaque_and_coloured_boxes_are_no_shades_nor_is_the_picture(
    gain: float, light: float | tuple[float, ...]
) -> None:
    assert fit_shade(boxed(gain, light), PICTURE, MASK) is None


def test_a_letter_of_a_single_frame_is_not_seen() -> None:
    observed = boxed(0.5)
    shade = fit_shade(observed, PICTURE, MASK)
    assert shade is not None
    observed[3, 10:20, 10:14] = 1
    assert shade.shown[10:20, 10:14].all()
    assert not shade.undone(observed[3])[1][9:21, 9:15].any()
