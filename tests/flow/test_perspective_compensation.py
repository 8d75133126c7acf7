"""Before a camera that drives, the flow of the road is estimated again over the motion of its plane."""

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, drive, pan, psnr, texture
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.flow.perspective_compensation import compensate_perspective

T, H, W = 9, 144, 192
HORIZON, NEARNESS = 30, 0.0026
MASKS = box_masks(T, H, W, (30, 104, 60, 20))
DRIVE = drive(T, H, W, HORIZON, NEARNESS)
OTHERS = {
    "pan": (pan(T, H, W, 9.0), MASKS),
    "bonnet": (np.where(np.arange(H)[:, None, None] < 114, DRIVE, texture(H, W, 2)), MASKS),
    "up to the horizon": (DRIVE, box_masks(T, H, W, (84, HORIZON - 10, 24, 100))),
    "no masks": (DRIVE, np.zeros_like(MASKS)),
    "all masked": (DRIVE, np.ones_like(MASKS)),
}


def true_backward() -> np.ndarray:
    """float32 (H, W, 2) on the road."""
    centred = np.dstack([*np.indices((H, W))[::-1]]) - (W / 2, HORIZON)
    return np.asarray(centred / (1 + NEARNESS * centred[..., 1:]) - centred)


@pytest.mark.parametrize("turned", [False, True])
def test_the_flow_of_a_fast_road_is_right_under_a_mask_and_the_sky_keeps_its_own(turned: bool) -> None:
    def as_stored(array: np.ndarray) -> np.ndarray:
        return np.ascontiguousarray(array.swapaxes(1, 2)) if turned else array

    def errors(flow: np.ndarray) -> tuple[float, float]:
        flow = as_stored(flow)[..., :: -1 if turned else 1]
        return np.linalg.norm(flow - true_backward(), axis=3)[MASKS[1:]].mean(), np.abs(flow[:, :HORIZON]).mean()

    frames, masks = as_stored(DRIVE), as_stored(MASKS)
    forward, backward = MaskedDis().estimate_around(frames, masks, np.ones(T - 1, bool))
    assert errors(backward)[0] > 1.5
    compensate_perspective(MaskedDis(), frames, masks, forward, backward)
    road, sky = errors(backward)
    assert road < 0.5
    assert sky < 0.3


def test_a_time_stamp_on_the_road_shows_the_road() -> None:
    truth = np.rint(255 * DRIVE).astype(np.uint8)
    result = vidinpaint.inpaint(truth * ~MASKS[..., None], MASKS)
    assert psnr(result[2:] / 255, truth[2:] / 255, MASKS[2:]) > 28


@pytest.mark.parametrize("scene", OTHERS)
def test_other_flow_is_not_estimated_again(scene: str) -> None:
    class Never(FlowMethod):
        def estimate(self, frames: np.ndarray, wanted: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
            raise AssertionError("no plane is worth it")

    frames, masks = OTHERS[scene]
    compensate_perspective(Never(), frames, masks, *MaskedDis().estimate_around(frames, masks, np.ones(T - 1, bool)))
