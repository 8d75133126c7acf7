"""Scratches and text are told from objects, and no more than their fringe is changed beside their masks."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.masks.line_rim import line_fringe, line_rim
from vidinpaint.masks.thin_lines import are_thin_lines
from vidinpaint.numerics.morphology import dilate, distance_outside


def bars(width: int, length: int, count: int = 3) -> np.ndarray:
    mask = np.zeros((360, 640), bool)
    for left in range(10, 10 + 30 * count, 30):
        mask[:length, left : left + width] = True
    return mask


def test_scratches_among_dust_are_thin_lines() -> None:
    mask = bars(7, 360)
    mask[100:110, 300:600] = np.arange(300) % 30 < 10
    assert are_thin_lines([mask])


def letters(left: int = 10) -> np.ndarray:
    text = np.zeros((180, 320), np.uint8)
    cv2.putText(text, "No wind today in the north", (left, 100), cv2.FONT_HERSHEY_SIMPLEX, 0.6, 255, 2)
    return text > 127


def test_short_parts_in_a_row_are_a_line() -> None:
    mask = np.zeros((360, 640), bool)
    mask[100:120, 100:500] = np.arange(400) % 12 < 6
    assert are_thin_lines([mask])


@pytest.mark.parametrize("mask", [bars(8, 60, 12), bars(20, 360, 1), bars(0, 0)], ids=["crowd", "post", "nothing"])
def test_objects_are_none(mask: np.ndarray) -> None:
    assert not are_thin_lines([mask])


def test_an_object_on_a_string_is_none() -> None:
    mask = bars(3, 300, 1)
    mask[300:350, :60] = True
    assert not are_thin_lines([mask])


@pytest.mark.parametrize("outline", [0, 1, 3])
def test_the_fringe_of_letters_is_their_outline(outline: int) -> None:
    frames, mask = pan(4, 180, 320, 9.0), letters()
    frames[:, distance_outside(~mask) <= outline] = 0
    frames[:, mask] = 1
    assert line_fringe(list(frames), [mask] * 4) == outline


def test_a_dark_patch_of_the_scene_under_one_word_is_no_fringe() -> None:
    frame, mask = np.full((180, 320, 3), 0.8, np.float32), letters()
    frame[(distance_outside(~mask) <= 4) & (np.arange(320) < 35)] = 0.1
    frame[mask] = 1
    assert line_fringe([frame] * 8, [mask] * 8) == 0


@pytest.mark.parametrize(("compressed", "margin", "rim"), [(True, 0, 2), (True, 3, 0), (False, 0, 0)])
def test_ringing_goes_with_letters_unless_their_masks_have_a_margin(compressed: bool, margin: int, rim: int) -> None:
    frame = np.where(letters(), 255, np.random.default_rng(0).normal(90, 2, (180, 320))).astype(np.uint8)
    if compressed:
        frame = cv2.imdecode(cv2.imencode(".jpg", frame, [cv2.IMWRITE_JPEG_QUALITY, 90])[1], cv2.IMREAD_GRAYSCALE)
    assert line_rim([np.dstack([frame] * 3) / np.float32(255)], [dilate(letters(), margin)], moving=False) == rim


def test_text_that_flies_loses_its_outline_and_no_more() -> None:
    frames = np.rint(pan(8, 180, 320, 1.0) * 150 + 60).astype(np.uint8)
    text = np.stack([letters(40 - 4 * t) for t in range(8)])
    frames[dilate(text, 1)] = 0
    frames[text] = 255
    result = vidinpaint.inpaint(frames, text, config="preview")
    assert result[dilate(text, 1)].min() > 30
    assert (result == frames)[~dilate(text, 4)].all()


def test_a_scratch_that_trembles_gets_no_wide_rim() -> None:
    frames = np.rint(pan(8, 180, 160, 1.0) * 150).astype(np.uint8)
    scratch = np.zeros(frames.shape[:3], bool)
    for t, x in enumerate((80, 82, 79, 81, 83, 80, 78, 81)):
        scratch[t, :, x : x + 3] = True
    frames[dilate(scratch, 1)] += 50
    frames[scratch] = 255
    changed = (vidinpaint.inpaint(frames, scratch, config="preview") != frames).any(-1)
    assert changed[dilate(scratch, 1)].all()
    assert not changed[~dilate(scratch, 4)].any()
