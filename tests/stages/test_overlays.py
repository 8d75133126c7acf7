"""Captions stay while an object under them is removed."""

import numpy as np
import pytest

import vidinpaint
from tests.overlays.scenes import discs, ground, subtitle, with_discs, written
from tests.scenes import psnr
from vidinpaint.planning import windows


def _psnr(result: np.ndarray, truth: np.ndarray) -> float:
    return psnr(result / 255, truth / 255, discs())


@pytest.mark.parametrize("speed", [0.0, pytest.param(2.0, marks=pytest.mark.slow)])
def test_subtitles_stay(speed: float) -> None:
    given, truth = written(with_discs(ground(speed)), subtitle), written(ground(speed), subtitle)
    kept = vidinpaint.inpaint(given, discs(), grow=0)
    smeared = vidinpaint.inpaint(given, discs(), grow=0, settings=["overlays.keep=false"])
    assert _psnr(kept, truth) > max(27, _psnr(smeared, truth) + 8)
    assert np.array_equal(kept[~discs()], given[~discs()])


def test_they_stay_in_blocks_and_between_black_bars(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(windows._Planner, "_blocks", lambda *_: iter([2]))
    given, masks = (
        np.pad(each, [(0, 0), (20, 20), *[(0, 0)] * (each.ndim - 2)])
        for each in (written(with_discs(ground(2.0))), discs())
    )
    assert _psnr(vidinpaint.inpaint(given, masks, grow=0)[:, 20:-20], written(ground(2.0))) > 26
