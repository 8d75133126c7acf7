"""Scratches are told from objects, and nothing is changed beside their masks."""

import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.masks.hairlines import are_hairlines
from vidinpaint.numerics.morphology import dilate


def bars(width: int, length: int, count: int = 3) -> np.ndarray:
    mask = np.zeros((360, 640), bool)
    for left in range(10, 10 + 30 * count, 30):
        mask[:length, left : left + width] = True
    return mask


def test_scratches_among_dust_are_hairlines() -> None:
    mask = bars(7, 360)
    mask[100:110, 300:600] = np.arange(300) % 30 < 10
    assert are_hairlines([mask])


@pytest.mark.parametrize("mask", [bars(8, 60, 12), bars(16, 360), bars(0, 0)], ids=["crowd", "posts", "nothing"])
def test_objects_are_none(mask: np.ndarray) -> None:
    assert not are_hairlines([mask])


def test_an_object_on_a_string_is_none() -> None:
    mask = bars(3, 300, 1)
    mask[300:350, :60] = True
    assert not are_hairlines([mask])


def test_a_scratch_that_trembles_gets_no_wide_rim() -> None:
    frames = np.rint(pan(8, 180, 160, 1.0) * 150).astype(np.uint8)
    scratch = np.zeros(frames.shape[:3], bool)
    for t, x in enumerate((80, 82, 79, 81, 83, 80, 78, 81)):
        scratch[t, :, x : x + 3] = True
    frames[dilate(scratch, 1)] += 50
    frames[scratch] = 255
    changed = (vidinpaint.inpaint(frames, scratch, config="preview") != frames).any(-1)
    assert changed[dilate(scratch, 1)].all()
    assert not changed[~dilate(scratch, 2)].any()
