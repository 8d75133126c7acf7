"""Panels are found by their outlines, measured across them, and un-blended where nothing is written on them."""

import cv2
import numpy as np
import pytest

from tests.marks.scene import blended
from tests.scenes import pan, psnr
from vidinpaint.core.window import Box
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.panels.outline import find_panels
from vidinpaint.marks.panels.tint import measure_tint
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import unblend
from vidinpaint.numerics.morphology import bounding_box, dilate

T, H, W = 12, 120, 260
MOVING = pan(T, H, W, 9.0, 4.0)
STILL = np.repeat(MOVING[:1], T, axis=0)
Y, X = np.mgrid[:H, :W] + 0.5
ROWS = (Y > 36) & (Y < 84)
BAR = ROWS & (X > 40) & (X < 220)
SHAPES = {
    "bar": [BAR],
    "rounded": [np.hypot(X - np.clip(X, 52, 208), Y - np.clip(Y, 48, 72)) < 12],
    "slanted": [ROWS & (X + 0.36 * Y > 70) & (X + 0.36 * Y < 230)],
    "band": [ROWS],
    "band at the bottom": [Y > 70],
    "two bars": [BAR & (Y < 62), BAR & (Y > 62) & (X < 160)],
    "disc": [np.hypot(X - 130, Y - 60) < 36],
    "oval": [np.hypot((X - 130) / 90, (Y - 60) / 30) < 1],
}
BLUE, BLACK, WHITE = (0.05, 0.15, 0.7), (0.0, 0.0, 0.0), (1.0, 1.0, 1.0)


def over(frames: np.ndarray, alpha: np.ndarray, colour: tuple[float, float, float]) -> np.ndarray:
    alpha = alpha.astype(np.float32)
    return blended(frames, Template(alpha, np.full((H, W, 3), colour, np.float32), 0 * alpha))


def box_around(shape: np.ndarray) -> Box:
    box = bounding_box(shape)
    assert box
    return box.expanded(7, 7, W, H)


def rough(shape: np.ndarray) -> np.ndarray:
    mask = np.zeros((H, W), bool)
    mask[box_around(shape).slices] = True
    return mask


def letters(text: str = "Final 2:1", size: int = 24, weight: int = 600) -> np.ndarray:
    page = np.zeros((H, W), np.uint8)
    cv2.putText(page, text, (54, 70), (255, 255, 255), cv2.FontFace("sans"), size, weight)
    return page / 255


@pytest.mark.parametrize("truth", [MOVING, STILL], ids=["moving", "still"])
@pytest.mark.parametrize("name", SHAPES)
def test_the_outline_is_found_within_a_pixel(name: str, truth: np.ndarray) -> None:
    frames, shapes = truth, SHAPES[name]
    for shape, colour in zip(shapes, (BLACK, WHITE)):
        frames = over(frames, 0.6 * shape, colour)
    panels = find_panels(frames.mean(0), box_around(np.any(shapes, axis=0)))
    for panel, shape in zip(panels, shapes, strict=True):
        found = panel.mask(H, W)
        assert dilate(found, 1, "square")[shape].all()
        assert dilate(shape, 1, "square")[found].all()


def test_heavy_capitals_are_no_panel() -> None:
    word = letters("HELLO BEN", 30, 900)
    assert estimate(over(MOVING, word, WHITE), rough(word > 0)).panel is None


def test_a_wide_box_without_a_band_has_none() -> None:
    assert estimate(MOVING, Y > 62).panel is None


@pytest.mark.parametrize("truth", [MOVING, STILL], ids=["moving", "still"])
@pytest.mark.parametrize(("opacity", "colour"), [(0.3, WHITE), (0.5, BLUE), (0.75, BLACK)])
def test_opacity_and_colour_are_measured(opacity: float, colour: tuple[float, float, float], truth: np.ndarray) -> None:
    tint = measure_tint(over(truth, opacity * BAR, colour), BAR, BAR)
    assert tint
    error = 0.04 if truth is MOVING else 0.1  # one picture of fine texture has few pairs, and these are unlike
    assert tint.opacity == pytest.approx(opacity, abs=error)
    assert tint.opacity * tint.colour == pytest.approx(opacity * np.array(colour), abs=error)


def test_what_cannot_be_un_blended_has_no_tint() -> None:
    plain = np.full_like(MOVING, 0.3)
    assert measure_tint(over(MOVING, 1.0 * BAR, BLUE), BAR, BAR) is None
    assert measure_tint(over(MOVING, BAR * (X - 30) / 220, WHITE), BAR, BAR) is None
    assert measure_tint(over(plain, 1.0 * BAR, (0.045, 0.045, 0.045)), BAR, BAR) is None


def test_a_thing_on_plain_ground_tells_a_dark_grey_panel_from_a_half_transparent_black_one() -> None:
    scene = np.full_like(MOVING, 0.3)
    scene[:, 60:, 100:130] = 0.9, 0.1, 0.4
    noise = np.random.default_rng(0).normal(0, 0.01, scene.shape).astype(np.float32)
    assert measure_tint(over(scene, 1.0 * BAR, (0.09, 0.09, 0.09)) + noise, BAR, BAR) is None
    assert measure_tint(over(scene, 0.7 * BAR, BLACK) + noise, BAR, BAR)


@pytest.mark.parametrize("ink", [1.0, 0.25], ids=["opaque", "faint"])
def test_letters_count_as_opaque_and_the_rest_is_un_blended(ink: float) -> None:
    frames = over(over(MOVING, 0.5 * BAR, BLACK), ink * letters(), WHITE)
    template = estimate(frames, rough(BAR)).template
    found, deviation = unblend(frames, template, subsampled=False)
    bare = BAR & np.isfinite(deviation)
    assert (template.alpha[letters() > 0.3] == 1).all()
    assert bare.sum() > 0.5 * T * BAR.sum()
    assert psnr(found, MOVING, bare) > 33


def test_an_opaque_oval_leaves_the_corners_of_its_box() -> None:
    (oval,) = SHAPES["oval"]
    alpha = estimate(over(MOVING, 1.0 * oval, BLUE), rough(oval)).template.alpha
    assert (alpha[dilate(oval, 1)] == 1).all()
    assert alpha[rough(oval) & ~dilate(oval, 5)].mean() < 0.2


def test_a_panel_with_a_shadow_hides_all_of_its_box() -> None:
    shaded = over(MOVING, 0.6 * cv2.GaussianBlur(dilate(BAR, 3).astype(np.float32), (0, 0), 3), BLACK)
    assert (estimate(over(shaded, 0.7 * BAR, WHITE), rough(BAR)).template.alpha == rough(BAR)).all()


def test_room_that_a_box_leaves_at_one_side_is_inpainted() -> None:
    """Something may be there that is too like the picture to be found."""
    alpha = estimate(over(MOVING, 0.5 * (BAR & (X > 90)), BLACK), rough(BAR)).template.alpha
    assert (alpha[BAR & (X < 90)] == 1).all()
    assert alpha[BAR & (X > 100)].min() < 1


def test_a_rectangle_of_the_scene_under_a_mask_of_letters_is_no_panel() -> None:
    frames, mask = over(STILL, 0.6 * BAR, BLACK), rough(BAR)
    assert estimate(frames, mask).panel
    assert not estimate(frames, mask & (X % 10 < 6)).panel
