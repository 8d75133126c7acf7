"""One of two who go together is removed: the other keeps their edge, and is not smeared over the ground."""

from functools import cache
from unittest.mock import Mock

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import psnr, texture
from tests.stages.walker import GROUND, SPEED, H, T, W, discs
from vidinpaint.masks.fit import MaskFit
from vidinpaint.numerics.morphology import dilate
from vidinpaint.stages.companions import FindRim

STAYING = np.roll(discs(), -22, 1)
REMOVED = discs() & ~STAYING


def _painted(frames: np.ndarray, masks: np.ndarray, colour: tuple[int, int, int]) -> np.ndarray:
    cover = np.stack([cv2.GaussianBlur(mask.astype(np.float32), (0, 0), 0.8) for mask in masks])[..., None]
    pattern = np.stack([np.roll(texture(H, W, 3) * 70 + colour, SPEED * t, 1) for t in range(T)])
    return np.rint(frames * (1 - cover) + pattern * cover).astype(np.uint8)


TRUTH = _painted(GROUND, STAYING, (0, 0, 60))
GIVEN = _painted(TRUTH, REMOVED, (170, 0, 0))


@cache
def _result(*settings: str) -> np.ndarray:
    return vidinpaint.inpaint(GIVEN, REMOVED, shadows=False, settings=settings)


@pytest.mark.parametrize("settings", [pytest.param((), marks=pytest.mark.slow), ("plan.length=8",)])
def test_companion_and_ground_are_nearer_to_the_truth(settings: tuple[str, ...]) -> None:
    results = _result("companions.on=false", *settings), _result(*settings)
    before, after = (psnr(result / 255, TRUTH / 255, dilate(REMOVED, 8)) for result in results)
    assert after > before + 1


@pytest.mark.slow
def test_a_box_elsewhere_does_not_harm_the_companion() -> None:
    beside_box = vidinpaint.inpaint(GIVEN, [REMOVED, "2,2,10,6"], shadows=False)
    alone, both = (psnr(result / 255, TRUTH / 255, dilate(REMOVED, 8)) for result in (_result(), beside_box))
    assert both > alone - 0.5


def test_nothing_of_the_object_comes_back_and_nothing_farther_away_changes() -> None:
    error = _result().astype(int) - TRUTH
    assert np.count_nonzero(error[..., 0] - error[..., 1] > 40) < 0.002 * REMOVED.sum()
    assert not error[~dilate(REMOVED, 8)].any()


def test_an_object_that_is_alone_needs_no_network(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("vidinpaint.propagation.companions.separate.TiledNetwork", network := Mock())
    vidinpaint.inpaint(_painted(GROUND, discs(), (170, 0, 0)), discs(), shadows=False)
    network.assert_not_called()


def test_the_rim_holds_nothing_that_was_marked_mended_or_is_beside_a_shadow() -> None:
    given, wider, shadow = Mock(read=lambda *_: discs()), discs(20), np.roll(discs(8), 24, 1)
    rim = FindRim()(given, MaskFit(follows=True, rim=4), wider, wider | shadow, Mock())
    assert rim is not None
    assert np.array_equal(rim[:, :60], (wider & ~discs())[:, :60])
    assert not rim[discs() | shadow].any()
    assert FindRim()(given, MaskFit(follows=True, rim=4, late=1), wider, wider, Mock()) is None
