"""A picture between plain or blurred bars is found to the pixel."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.planning.test_black_bars import GREY
from tests.scenes import box_masks, pan
from vidinpaint.core.window import Box
from vidinpaint.planning.inset_picture import InsetPicture
from vidinpaint.video.thumbnails import thumbnail


def _picture(frames: np.ndarray) -> Box | None:
    inset = InsetPicture()
    for pts, frame in enumerate(frames):
        inset.watch(pts, thumbnail([frame], GREY, 72))
    return inset.picture(lambda pts: frames[pts])


def _frames(bars: str, left: int = 148, right: int = 284) -> np.ndarray:
    picture = np.rint(40 + 170 * pan(12, 240, 432, 3.0)[..., 0]).astype(np.uint8)
    blurred = np.stack([cv2.GaussianBlur(one[::-1], (0, 0), 20) for one in picture])
    frames = {"black": 0 * picture, "white": 0 * picture + 250, "blurred": blurred, "another picture": picture[:, ::-1]}
    frames[bars] = frames[bars].copy()
    frames[bars][:, :, left:right] = picture[:, :, left:right]
    return frames[bars]


@pytest.mark.parametrize("bars", ["black", "white", "blurred"])
def test_an_upright_picture_in_a_wide_frame_and_the_reverse(bars: str) -> None:
    assert _picture(_frames(bars)) == Box(148, 0, 136, 240)
    assert _picture(np.ascontiguousarray(_frames(bars).swapaxes(1, 2))) == Box(0, 148, 240, 136)


def test_neither_a_door_beside_the_middle_nor_one_amid_detail_is_a_picture() -> None:
    assert _picture(_frames("white", 60, 196)) is None
    assert _picture(_frames("another picture")) is None


def test_a_white_bar_does_not_run_into_a_mask_across_its_edge() -> None:
    frames, masks = np.repeat(_frames("white")[..., None], 3, 3), box_masks(12, 240, 432, (250, 100, 60, 40))
    result = vidinpaint.inpaint(frames * ~masks[..., None], masks, grow=0)
    assert result[:, :, 284:].min() >= 248
    assert result[:, :, 148:284].max() < 225
