"""What a flash has burnt out is taken from the frames beside it, and leaves no dark strip in the others."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.flow.dis import Dis
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.highlights import recover_highlights

T, H, W = 14, 160, 288
MASKS = np.zeros((T, H, W), bool)
MASKS[:, 45:75, 80:110] = True


def flashed(lit: list[int]) -> tuple[np.ndarray, np.ndarray, Levels]:
    """The scene, which is white in places, the same with a flash in some frames, and its true levels."""
    scene = np.stack([cv2.resize(one, (W, H), interpolation=cv2.INTER_CUBIC) for one in pan(T, H // 4, W // 4, 0.5)])
    gain = np.ones((T, 3), np.float32)
    scene, gain[lit] = 0.45 + 0.4 * np.tanh((scene - scene.mean()) / scene.std()), 0.5
    return scene, np.minimum(scene / gain[:, None, None], 1), Levels(gain, 0 * gain)


@pytest.mark.parametrize("lit", [[6], [6, 7], [0], [T - 1]])
def test_highlights_come_back_and_are_clipped_again(lit: list[int]) -> None:
    scene, given, levels = flashed(lit)
    frames, known = given * ~MASKS[..., None], ~MASKS[0]
    levels.level(frames)
    before = np.abs(frames - scene)[:, known].mean()
    recover_highlights(frames, MASKS, levels, Dis().between)
    assert np.abs(frames - scene)[:, known].mean() < before / 4
    levels.restore(frames)
    assert np.abs(frames - given)[:, known].max() <= 0.021


def test_white_in_all_frames_stays_as_it_is() -> None:
    _, given, levels = flashed(list(range(T)))
    levels.level(given)
    frames = given.copy()
    recover_highlights(frames, MASKS, levels, Dis().between)
    assert np.array_equal(frames, given)


def test_the_frames_around_a_flash_get_no_dark_strip() -> None:
    def error(lit: list[int]) -> float:
        truth = np.rint(255 * flashed(lit)[1]).astype(np.uint8)
        result = vidinpaint.inpaint(truth * ~MASKS[..., None], MASKS)
        return float(np.abs(result.astype(int) - truth)[[2, 3, 5, 6, 8, 10, 11]][:, MASKS[0]].mean())

    assert error([4, 9]) < error([]) + 1
