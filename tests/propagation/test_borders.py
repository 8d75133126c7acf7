"""Closing borders: seams go, known pixels and what is far from a border stay."""

from dataclasses import replace

import numpy as np
import pytest

from tests.scenes import box_masks, psnr, texture
from vidinpaint.checking.measures import measure
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.propagation.borders import close_borders


def canvas(pixels: np.ndarray, masks: np.ndarray) -> Canvas:
    return Canvas(pixels, np.where(masks, np.uint8(Source.PROPAGATED), np.uint8(0)))


def test_a_constant_step_is_taken_away_and_fades_inward() -> None:
    masks = box_masks(1, 60, 60, (15, 15, 30, 30))
    raised = np.repeat(np.where(masks[..., None], np.float32(0.6), np.float32(0.4)), 3, -1)
    wide, narrow = (close_borders(canvas(raised, masks), reach).pixels for reach in (1e6, 4.0))
    assert np.allclose(wide, 0.4, atol=2e-3)
    assert narrow[0, 15, 30, 0] == pytest.approx(0.4, abs=2e-3)
    assert narrow[0, 30, 30, 0] == pytest.approx(0.6 - 0.2 * np.exp(-14 / 4), abs=5e-3)


def test_a_seam_over_texture_goes_and_the_result_is_nearer_to_the_truth() -> None:
    truth, masks = texture(80, 90)[None], box_masks(1, 80, 90, (30, 25, 24, 28))
    wrong = np.clip(truth + 0.1 * masks[..., None], 0, 1).astype(np.float32)
    closed = close_borders(canvas(wrong, masks), 1e6)
    assert psnr(closed.pixels, truth, masks) > psnr(wrong, truth, masks) + 6
    assert np.array_equal(closed.pixels[~masks], truth[~masks])
    before, after = (measure(one.mean(-1), closed.source, 0, lambda a, b: a)[0].seam for one in (wrong, closed.pixels))
    assert before is not None
    assert after is not None
    assert after < 1.1 < before


def test_what_passes_by_is_neither_changed_nor_met() -> None:
    """It is dark, ends at the mask, and would darken the ground beside it."""
    masks, passing = box_masks(1, 60, 60, (15, 15, 30, 30)), box_masks(1, 60, 60, (25, 0, 10, 40))
    pixels = np.repeat(np.where((passing & ~masks)[..., None], np.float32(0.1), np.float32(0.5)), 3, -1)
    given = replace(canvas(pixels, masks), doubted=passing)
    assert np.allclose(close_borders(given, 12).pixels, pixels, atol=1e-3)
    assert not np.allclose(close_borders(canvas(pixels, masks), 12).pixels, pixels, atol=1e-2)


def test_an_edge_that_crosses_the_border_aslant_is_no_step() -> None:
    y, x = np.mgrid[:60, :60].astype(np.float32)
    pixels = np.repeat((0.5 + 0.4 * np.tanh(y - 0.3 * x - 6))[None, ..., None], 3, -1)
    closed = close_borders(canvas(pixels, box_masks(1, 60, 60, (15, 15, 30, 30))), 12)
    assert np.abs(closed.pixels - pixels).max() < 0.1  # 0.28 if all steps count alike


def test_nothing_to_close_is_nothing_done() -> None:
    masks = box_masks(2, 40, 40, (10, 10, 12, 12))
    given = canvas(np.stack([texture(40, 40)] * 2), masks)
    assert close_borders(given, 0) is given
    empty = canvas(given.pixels, np.zeros_like(masks))
    assert close_borders(empty, 12) is empty
    whole = canvas(given.pixels, np.ones_like(masks))
    assert np.array_equal(close_borders(whole, 12).pixels, given.pixels)


def test_a_line_along_the_lowest_border_draws_no_glow() -> None:
    pixels, masks = np.full((1, 60, 60, 3), 0.4, np.float32), box_masks(1, 60, 60, (15, 15, 30, 30))
    pixels[:, 45] = 0.9
    assert np.abs(close_borders(canvas(pixels, masks), 12).pixels - pixels).max() < 0.01
