"""Light that changes over a part of the picture is evened out, and nothing else is taken for it."""

from collections.abc import Callable

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.core.window import Box
from vidinpaint.numerics.smooth_fit import smooth_fit
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.exposure_change import Thumbnail
from vidinpaint.propagation.lighting.gains import Lighting
from vidinpaint.stages.exposure import exposure_of

T, H, W = 20, 160, 288
TIME, ACROSS = np.arange(T)[:, None, None, None], np.linspace(0, 1, W)[:, None]
CLOUD = 0.75 + 0.25 * np.tanh((ACROSS - TIME / T) / 0.15)
LAMP = 0.6 + (TIME > 11) * np.exp(-((ACROSS - 0.7) ** 2) / 0.05) * [0.4, 0.3, 0.2]


def scene(speed: float) -> np.ndarray:
    """Coarse and rich in contrast, so that thumbnails have edges."""
    coarse = np.stack([cv2.resize(frame, (W, H)) for frame in pan(T, H // 2, W // 2, speed / 2)])
    return np.asarray(0.5 + 0.4 * np.tanh((coarse - coarse.mean()) / coarse.std()), np.float32)


def measured(frames: np.ndarray) -> Levels:
    small = [cv2.resize(one, (W // 4, H // 4), interpolation=cv2.INTER_AREA) for one in frames.astype(np.float32)]
    levels = exposure_of([Thumbnail.of(one, np.ones(one.shape[:2], np.float32)) for one in small])
    return levels.placed(Box(0, 0, W, H), (W, H), (H, W))


def test_a_smooth_surface_goes_on_through_a_gap() -> None:
    rows, columns = np.pi * (np.indices((40, 70), np.float32) + 0.5)
    surface, weight = np.dstack([np.cos(columns / 35), np.cos(rows / 40)]), np.ones((40, 70), np.float32)
    weight[12:26, 38:56] = 0
    assert np.abs(smooth_fit(surface + 9 * (weight == 0)[..., None], weight, 1.0) - surface).max() < 0.05
    assert not smooth_fit(surface, 0 * weight, 1.0).any()


@pytest.mark.parametrize("light", [CLOUD, LAMP], ids=["cloud", "lamp"])
@pytest.mark.parametrize("speed", [0, 2])
def test_the_same_ground_gets_the_same_light(light: np.ndarray, speed: int) -> None:
    frames = (scene(speed) * light).astype(np.float32)

    def change() -> float:
        return float(np.abs(frames[-1, :, : W - speed * (T - 1)] - frames[0, :, speed * (T - 1) :]).mean())

    before = change()
    measured(frames).level(frames)
    assert change() < before / 5


@pytest.mark.parametrize(
    "changed",
    [
        lambda frames: frames,
        lambda frames: frames * (1 - TIME / 50),
        lambda frames: 0.7 * frames + 0.3 * CLOUD,
        lambda frames: np.where(ACROSS < TIME / T, 0.2, frames),
        lambda frames: 0 * frames,
        lambda frames: frames[:1],
    ],
    ids=["nothing", "exposure", "haze", "a thing", "black", "one frame"],
)
def test_other_changes_are_no_lighting(changed: Callable[[np.ndarray], np.ndarray]) -> None:
    assert measured(changed(scene(2))).lighting is None


def test_crops_parts_and_blocks_get_the_gains_of_their_place() -> None:
    gains = np.random.default_rng(0).uniform(0.5, 1, (2, 5, 9, 3)).astype(np.float32)
    whole, crop, part = cv2.resize(gains[1], (W, H)), Box(40, 20, 120, 100), Box(10, 15, 30, 20)
    lighting = Lighting(gains).placed(crop, (W, H), (50, 60)).cut(slice(1, 2))
    blocks, piece = np.ones((1, 50, 60, 3), np.float32), np.ones((1, 20, 30, 3), np.float32)
    lighting.remove(blocks)
    lighting.part(part).remove(piece)
    assert np.abs(blocks[0] - cv2.resize(whole[crop.slices], (60, 50))).max() < 0.01
    assert np.abs(piece - blocks[:, *part.slices]).max() < 0.01
    lighting.restore(blocks)
    assert np.abs(blocks - 1).max() < 1e-5


def test_an_object_under_a_passing_cloud_leaves_no_shape() -> None:
    truth, (rows, columns) = scene(0) * CLOUD, np.mgrid[:H, :W]
    masks = np.stack([np.hypot(columns - 190 + 5 * t, rows - 80) < 28 for t in range(T)])
    share = np.stack([cv2.GaussianBlur(mask.astype(np.float32), (0, 0), 1.0) for mask in masks])[..., None]
    given = np.rint(255 * (truth + share * ([1, 0.1, 0.1] - truth))).astype(np.uint8)
    on, off = (vidinpaint.inpaint(given, masks, settings=[f"exposure.on={value}"]) for value in ("true", "false"))
    assert np.abs(on - 255 * truth)[masks].mean() < np.abs(off - 255 * truth)[masks].mean() / 3
