"""Spray is told from a camera that moves, from noise, and from things that pass; and it is synthesised in motion."""

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, spray
from vidinpaint.checking.moving_texture import is_moving_texture
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.dis import Dis

T, H, W = 14, 64, 80
MASKS = box_masks(T, H, W, (30, 22, 20, 20))
AT_REST = FlowPair.zero(T, H, W)  # so that the frames alone decide
NOISE = np.random.default_rng(0).standard_normal((T, H, W, 1), np.float32)


def test_spray_is_one_unless_the_clip_is_too_short_to_tell() -> None:
    assert is_moving_texture(spray(T, H, W), MASKS, AT_REST, Dis().between)
    assert not is_moving_texture(spray(6, H, W), MASKS[:6], AT_REST, Dis().between)


@pytest.mark.parametrize(
    "frames",
    [
        pytest.param(pan(T, H, W, 0), id="at rest"),
        pytest.param(pan(T, H, W, 0) + 0.15 * NOISE, id="noise"),
        pytest.param(np.stack([np.roll(spray(1, H, W)[0], t, 1) for t in range(T)]), id="a pan"),
        pytest.param(spray(T, H, W) * (np.arange(W) < 6 * np.arange(T)[:, None])[:, None, :, None], id="a dark thing"),
    ],
)
def test_others_are_not(frames: np.ndarray) -> None:
    assert not is_moving_texture(frames.astype(np.float32), MASKS, AT_REST, Dis().between)


@pytest.mark.slow
def test_under_a_mask_that_stays_spray_moves_as_fast_as_around_it() -> None:
    around = ((0, 0), (0, H), (0, W))  # at rest: otherwise every frame would be a shot of its own
    scene = pan(T, 2 * H, 2 * W, 0)
    scene[:, :H, :W] = spray(T, H, W)
    frames = np.rint(255 * scene).astype(np.uint8)

    def change(*settings: str) -> float:
        result = vidinpaint.inpaint(frames, np.pad(MASKS, around), settings=["finish.grain=0", *settings])
        return float(np.abs(np.diff(result[:, 27:37, 35:45].astype(int), axis=0)).mean())

    truth = np.abs(np.diff(frames[:, :H, :W].astype(int), axis=0)).mean()
    assert abs(change() - truth) < 0.25 * truth < abs(change("inpaint.moving_textures=false") - truth)
