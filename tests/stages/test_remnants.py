"""A small bright thing that the object carries, and its masks miss, goes with it."""

from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from tests.stages.walker import T, discs, frames_of
from vidinpaint.numerics.morphology import dilate

MASKS, OBJECT, CARRIED = (
    np.pad(each, ((0, 0), (30, 30), (30, 30))) for each in (discs(), discs(17), np.roll(discs(3), -23, 1))
)
GROUND = np.rint(pan(*MASKS.shape, 1.0) * 40 + 120).astype(np.uint8)
GIVEN = np.where(OBJECT[..., None], np.uint8(20), GROUND + np.uint8(60) * CARRIED[..., None])


def _left(result: np.ndarray) -> float:
    """Grey levels, in the worst frame."""
    return float(np.abs(result.astype(int) - GROUND)[CARRIED].reshape(T, -1).mean(1).max())


def test_it_is_gone_from_the_result_and_covered_by_the_layer(tmp_path: Path) -> None:
    (tmp_path / "clip").mkdir()
    for t, frame in enumerate(GIVEN):
        cv2.imwrite(str(tmp_path / "clip" / f"{t:02}.png"), frame[..., ::-1])
    vidinpaint.inpaint(tmp_path / "clip", MASKS, tmp_path / "out.mkv", codec="ffv1", layer=tmp_path / "layer")
    result = frames_of(tmp_path / "out.mkv")
    assert _left(result) < 4
    assert np.array_equal(*(each[~dilate(MASKS | CARRIED, 8)] for each in (result, GIVEN)))
    layer = np.stack([cv2.imread(str(path), cv2.IMREAD_UNCHANGED) for path in sorted(tmp_path.glob("layer/*.png"))])
    assert layer[..., 3][(result != GIVEN).any(-1)].all()


@pytest.mark.slow
def test_in_blocks_and_in_several_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("vidinpaint.stages.remnants.LARGEST", 500)
    assert _left(vidinpaint.inpaint(GIVEN, MASKS, settings=["plan.length=8"])) < 4


@pytest.mark.slow
@pytest.mark.parametrize("options", [{"settings": ["remnants.on=false"]}, {"shadows": False}, {"grow": 0}])
def test_it_stays_if_that_is_asked_for(options: dict[str, Any]) -> None:
    assert _left(vidinpaint.inpaint(GIVEN, MASKS, **options)) > 30
