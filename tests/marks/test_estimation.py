import numpy as np
import pytest

from tests.marks.scene import H, W, blended, box, mark, moving, still
from vidinpaint.marks.estimation import Estimate, estimate
from vidinpaint.marks.segmentation import differing_pixels
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import unblend


def error(found: np.ndarray, expected: np.ndarray, where: np.ndarray) -> float:
    return float(np.sqrt(np.mean((found - expected)[..., where, :] ** 2)))


def from_moving(template: Template) -> Estimate:
    return estimate(blended(moving(), template), box())


@pytest.mark.parametrize("opacity", [0.3, 0.5, 0.75])
def test_the_opacity_of_a_white_mark_over_a_moving_background_is_found(opacity: float):
    template = mark(opacity)
    found = from_moving(template)
    inside = template.alpha > 0.99 * opacity
    assert np.abs(found.template.alpha - template.alpha)[inside].mean() < 0.04
    assert found.template.colour[inside].min() > 0.9


def test_a_dark_rim_has_its_own_colour():
    template = mark(0.5, rim=True)
    found = from_moving(template)
    for level in (0, 1):
        layer = (template.alpha > 0.49) & (template.colour[..., 0] == level)
        assert abs(found.template.alpha[layer].mean() - 0.5) < 0.08
        assert abs(found.template.colour[layer].mean() - level) < 0.1


@pytest.mark.parametrize("rim", [False, True])
def test_unblending_with_the_estimate_restores_a_moving_background(rim: bool):
    template, background = mark(0.5, rim), moving()
    frames = blended(background, template)
    found = estimate(frames, box())
    restored, _ = unblend(frames, found.template, subsampled=False)
    assert error(restored, background, template.alpha > 0) < 0.15 * error(frames, background, template.alpha > 0)


def test_a_mark_that_was_learnt_over_a_bright_background_is_uncertain_over_a_dark_one():
    template, bright = mark(0.5, rim=True), 0.75 + 0.2 * (moving() - 0.4)
    found = estimate(blended(bright, template), box()).template
    over_bright, over_dark = (found.variance(np.full_like(bright[:1], level))[0] for level in (0.75, 0.15))
    rim = (template.alpha > 0.49) & (template.colour.mean(axis=-1) < 0.5)
    assert over_dark[rim].mean() > 2 * over_bright[rim].mean()


@pytest.mark.parametrize("background", [moving(), still()])
def test_the_support_is_the_mark_and_little_more(background: np.ndarray):
    template = mark(0.5)
    support = estimate(blended(background, template), box()).support
    visible = template.alpha > 0.05
    assert np.count_nonzero(support & visible) >= 0.99 * np.count_nonzero(visible)
    assert np.count_nonzero(support) < 2 * np.count_nonzero(visible)


def test_deviations_are_honest_over_a_still_background():
    template, background = mark(0.5), still()
    frames = blended(background, template)
    found = estimate(frames, box())
    restored, deviation = unblend(frames, found.template)
    inside = template.alpha > 0.49
    assert error(restored, background, inside) < 2 * np.sqrt(np.mean(deviation[:, inside] ** 2))


@pytest.mark.parametrize("opacity", [0.3, 0.5, 0.75])
def test_a_still_background_tells_the_opacity_too(opacity: float):
    template = mark(opacity)
    found = estimate(blended(still(), template), box())
    assert np.abs(found.template.alpha - template.alpha).mean() < 0.01
    inside = template.alpha > 0.99 * opacity
    assert abs(float((found.template.alpha - template.alpha)[inside].mean())) < 0.06
    assert error(unblend(blended(still(), template), found.template)[0], still(), inside) < 0.04


@pytest.mark.parametrize("background", [moving(), still()])
def test_a_badge_is_not_taken_for_its_letters(background: np.ndarray):
    """Its plate would stay."""
    letters = mark(1.0)
    plate = np.zeros((H, W), np.float32)
    plate[14:46, 15:80] = 1
    red = np.array([0.8, 0.05, 0.1], np.float32)
    colour = (red + letters.alpha[..., None] * (1 - red)).astype(np.float32)
    found = estimate(blended(background, Template(plate, colour, np.zeros_like(plate))), box())
    assert found.support[plate > 0].mean() > 0.99


def test_the_pixels_of_an_orange_mark_differ_from_their_surroundings():
    white = mark(0.7)
    orange = np.full((H, W, 3), (0.85, 0.42, 0.1), np.float32)
    found = differing_pixels(blended(moving(), Template(white.alpha, orange, white.deviation)), box())
    assert found[white.alpha > 0.05].mean() > 0.98
    assert found.sum() < 0.75 * box().sum()


def test_in_a_flat_picture_nothing_differs():
    assert not differing_pixels(np.full((4, H, W, 3), 0.4, np.float32), box()).any()


@pytest.mark.parametrize("value", [0.0, 0.4, 1.0])
def test_nothing_is_found_in_a_flat_clip(value: float):
    frames = np.full((4, *box().shape, 3), value, np.float32)
    found = estimate(frames, box())
    assert not found.support.any()
    assert not found.template.alpha.any()
    assert found.confidence == 0


def test_one_frame_is_enough_for_a_support():
    template = mark(0.5)
    found = estimate(blended(moving(1), template), box())
    assert found.support[template.alpha > 0.25].mean() > 0.95
