"""A shade is measured against an inpainted picture that is partly wrong; nothing else is taken for the picture."""

import numpy as np
import pytest

from tests.detection.text.subtitles import background, text_layer
from vidinpaint.marks.shaded_boxes.fit import fit_shade
from vidinpaint.numerics.morphology import dilate

BOX = np.s_[130:170, 40:280]
PICTURE = (background(12, 5)[:, *BOX] / 255).astype(np.float32)
COLOUR, OPACITY = (each[BOX] for each in text_layer("Who is there?", 90, 156, 2))
MASK = np.ones(PICTURE.shape[1:3], bool)
ALONE = ~MASK


def boxed(gain: float | np.ndarray, light: float | tuple[float, ...] = 0.0) -> np.ndarray:
    noise = np.random.default_rng(0).normal(0, 1 / 255, PICTURE.shape)
    return ((gain * PICTURE + light) * (1 - OPACITY) + COLOUR / 255 * OPACITY + noise).astype(np.float32)


@pytest.mark.parametrize(("gain", "light"), [(0.5, 0.0), (0.25, 0.025), (0.7, 0.0)])
def test_gain_and_light_are_found_beside_wrong_pixels(gain: float, light: float) -> None:
    guess = PICTURE.copy()
    guess[:4, :, :80] = 0.9
    shade = fit_shade(boxed(gain, light), guess, MASK, ALONE)
    assert shade is not None
    assert (shade.gain, *shade.light) == pytest.approx((gain, light, light, light), abs=0.02)
    assert shade.shown[:, :40].mean() > 0.7
    assert not (shade.shown & (OPACITY[..., 0] > 0.3)).any()


def test_a_slight_tint_of_a_box_does_not_get_into_the_picture() -> None:
    observed = boxed(0.5, (0.0, 0.01, 0.04))
    shade = fit_shade(observed, PICTURE, MASK, ALONE)
    assert shade is not None
    behind, shown = shade.undone(observed[0])
    assert np.abs((behind - PICTURE[0])[shown].mean(0)).max() < 0.005


def with_ghost() -> np.ndarray:
    """What was inpainted, with something dark behind some letters in all frames."""
    guess = PICTURE.copy()
    guess[:, 6:34, 80:130] = 0.05
    return guess


def test_the_picture_is_seen_where_the_guess_is_always_wrong_but_not_the_outline() -> None:
    shade = fit_shade(boxed(0.5), with_ghost(), MASK, ALONE)
    assert shade is not None
    assert shade.shown[6:34, 80:130][~dilate(OPACITY[..., 0] > 0, 2)[6:34, 80:130]].mean() > 0.8
    assert not (shade.shown & (OPACITY[..., 0] > 0.3)).any()


@pytest.mark.parametrize("there", [0.25, 1.0], ids=["the box of another line", "a mask that is too high"])
def test_a_wrong_guess_does_not_hide_that_some_rows_have_another_shade(there: float) -> None:
    gain, others = np.full((*MASK.shape, 1), 0.5), ALONE.copy()
    gain[33:], others[32:] = there, there < 1
    guess = with_ghost()
    guess[:, 34:, 80:130] = 0.05
    shade = fit_shade(boxed(gain), guess, MASK, others)
    assert shade is not None
    assert shade.shown[6:10, 85:125].mean() > 0.8
    assert not shade.shown[33:].any()


def test_what_has_another_shade_is_not_the_picture() -> None:
    gain = np.full((*MASK.shape, 1), 0.5)
    gain[:6, 50:150], gain[20:, 200:] = 0.25, 1.0  # the box of another line; a mask that is too large
    observed = boxed(gain)
    observed[:, 10:30, 10:30] = 0.22  # an emblem, as bright as the shaded picture
    shade = fit_shade(observed, PICTURE, MASK, ALONE)
    assert shade is not None
    assert not shade.shown[gain[..., 0] != 0.5].any()
    assert shade.shown[10:30, 10:30].mean() < 0.1


@pytest.mark.parametrize(("gain", "light"), [(0.0, 0.2), (0.0, 0.0), (0.5, (0.0, 0.05, 0.2)), (1.0, 0.0)])
def test_opaque_and_coloured_boxes_are_no_shades_nor_is_the_picture(
    gain: float, light: float | tuple[float, ...]
) -> None:
    assert fit_shade(boxed(gain, light), PICTURE, MASK, ALONE) is None


def test_a_letter_of_a_single_frame_is_not_seen() -> None:
    observed = boxed(0.5)
    shade = fit_shade(observed, PICTURE, MASK, ALONE)
    assert shade is not None
    observed[3, 10:20, 10:14] = 1
    assert shade.shown[10:20, 10:14].all()
    assert not shade.undone(observed[3])[1][9:21, 9:15].any()
