"""The check measures what viewers will see: inpainted pixels under the mask, the frame's own around it."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pytest

from tests.scenes import box_masks, pan
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.orientation import Turn
from vidinpaint.core.window import Box, Window
from vidinpaint.stages import check
from vidinpaint.stages.check import Check
from vidinpaint.video.arrays.reader import ArrayReader

WHOLE = np.rint(255 * pan(8, 80, 90, 1.0)).astype(np.uint8)
READER = ArrayReader(WHOLE)
CLIP = replace(READER.read(np.arange(8), 0, 8), first=20)
MASK = box_masks(8, 80, 90, (30, 25, 24, 20))
BOX = Box(10, 12, 70, 60)
FRAMES, CROP_MASK = WHOLE[:, *BOX.slices] / np.float32(255), MASK[:, *BOX.slices]
WINDOW = Window(0, 0, 22, 26, 20, 28, (BOX,))


def finished(inpainted: np.ndarray, pixels: np.ndarray) -> Canvas:
    owned = WINDOW.owned
    return Canvas(pixels[owned], np.where(inpainted[owned], np.uint8(Source.PROPAGATED), np.uint8(0)))


def test_the_truth_is_good_and_frames_have_their_index() -> None:
    checked = Check()(READER, CLIP, MASK, BOX, finished(CROP_MASK, FRAMES), WINDOW)
    assert checked.verdict == "good"
    assert [frame.index for frame in checked.frames] == [22, 23, 24, 25]
    assert all(frame.warp_error_inside is not None for frame in checked.frames[:-1])
    assert checked.frames[-1].warp_error_inside is None  # the window has no frame after it
    assert {frame.inpainted for frame in checked.frames} == {24 * 20}


def test_the_parts_in_which_frames_are_measured_change_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    whole = Check()(READER, CLIP, MASK, BOX, finished(CROP_MASK, FRAMES), WINDOW)
    monkeypatch.setattr(check, "PART", 3)
    in_parts = Check()(READER, CLIP, MASK, BOX, finished(CROP_MASK, FRAMES), WINDOW)
    assert [replace(one, changed=0) for one in in_parts.frames] == [replace(one, changed=0) for one in whole.frames]


def test_pixels_inpainted_outside_the_mask_are_not_measured() -> None:
    wider = box_masks(8, 60, 70, (16, 9, 32, 28))
    outside = np.where((wider & ~CROP_MASK)[..., None], np.float32(0), FRAMES)
    assert Check()(READER, CLIP, MASK, BOX, finished(wider, outside), WINDOW).verdict == "good"
    inside = np.where(CROP_MASK[..., None], np.float32(0), FRAMES)
    checked = Check()(READER, CLIP, MASK, BOX, finished(wider, inside), WINDOW)
    assert checked.verdict == "bad"
    assert checked.reasons[0].startswith("in the middle, a seam is visible")


@pytest.mark.parametrize(("quarters", "place"), [(0, "left"), (2, "right"), (1, "bottom")])
def test_the_place_of_a_fault_is_that_in_the_picture_as_players_show_it(quarters: int, place: str) -> None:
    reader, whole = ArrayReader(WHOLE), Box(0, 0, 90, 80)
    reader.info = SimpleNamespace(turn=Turn(quarters))  # type: ignore[assignment]
    mask = box_masks(8, 80, 90, (5, 30, 16, 20))
    black = finished(mask, np.zeros(WHOLE.shape, np.float32))
    assert place in Check()(reader, CLIP, mask, whole, black, WINDOW).reasons[0]
