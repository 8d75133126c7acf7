"""A shadow that passes a mask goes on through it; a thing, or a camera that moves on, is not taken for one."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, texture
from vidinpaint.core.window import Box
from vidinpaint.propagation.shading.estimate import estimate_shading
from vidinpaint.propagation.shading.gains import BLACK, Shading
from vidinpaint.stages.shading import ALONG_LINES

T, H, W = 24, 96, 128
MASKS = box_masks(T, H, W, (44, 34, 40, 28))
GRAVEL = (0.6 + cv2.GaussianBlur(np.random.default_rng(0).normal(0, 0.05, (H, W)), (0, 0), 0.8)).astype(np.float32)
GROUND = np.tile(GRAVEL[..., None], (T, 1, 1, 3))


def band(edge: float) -> np.ndarray:
    """float32 (T, H, W, 1): 1 in a slanted band that crosses the frames, with an edge of so many pixels."""
    t, y, x = np.ogrid[:T, :H, :W]
    return np.clip((22 - abs(x + y / 3 - 9 * t + 30)) / edge, 0, 1).astype(np.float32)[..., None]


def swaying(frames: np.ndarray) -> np.ndarray:
    return np.stack([np.roll(frame, (t // 5 % 2, round(3 * np.sin(t / 4))), (0, 1)) for t, frame in enumerate(frames)])


@pytest.mark.parametrize("ground", [GROUND, swaying(GROUND)], ids=["tripod", "hand"])
@pytest.mark.parametrize(("change", "edge"), [(-0.4, 6), (-0.4, 1), (0.3, 6)], ids=["soft", "sharp", "torch"])
def test_the_light_under_the_mask_is_found(ground: np.ndarray, change: float, edge: float) -> None:
    frames = ground * (1 + change * band(edge))
    gains = estimate_shading(frames * ~MASKS[..., None], MASKS, ALONG_LINES)
    assert gains is not None
    even = gains * (frames + BLACK) - BLACK
    assert np.abs(even - ground)[MASKS].mean() < 0.25 * np.abs(frames - ground)[MASKS].mean()


@pytest.mark.parametrize(
    "frames",
    [GROUND, GROUND + (0.35 - GROUND) * band(6), pan(T, H, W, 3.0).mean(3, keepdims=True).repeat(3, 3)],
    ids=["nothing", "a blurred grey thing", "a pan"],
)
def test_what_is_no_shadow(frames: np.ndarray) -> None:
    assert estimate_shading(frames, MASKS, ALONG_LINES) is None


@pytest.mark.parametrize("shape", [(1, 20, 20), (9, 1, 1), (9, 2, 40), (9, 40, 1)])
@pytest.mark.parametrize("masked", [0, 0.3, 1])
def test_too_little_to_tell(shape: tuple[int, ...], masked: float) -> None:
    random = np.random.default_rng(0)
    assert estimate_shading(random.random((*shape, 3), np.float32), random.random(shape) < masked, ALONG_LINES) is None


def test_a_part_is_changed_like_the_whole_and_restored() -> None:
    shading, box = Shading(np.stack([0.7 + texture(32, 43, seed) / 2 for seed in range(2)]), 3), Box(7, 11, 50, 40)
    whole, part = GROUND[:2].copy(), GROUND[1:2, *box.slices].copy()
    shading.remove(whole)
    shading.cut(slice(1, 2)).part(box).remove(part)
    assert np.array_equal(part[0], whole[1][box.slices])
    assert np.abs(whole - GROUND[:2]).max() > 0.1
    shading.restore(whole)
    assert np.allclose(whole, GROUND[:2], atol=1e-5)


def test_the_ground_in_a_box_stays_the_same_while_a_shadow_passes() -> None:
    light = 1 - 0.4 * band(6)
    truth = np.rint(255 * (0.4 + 0.4 * texture(H, W)) * light).astype(np.uint8)

    def unrest(*settings: str) -> float:
        result = vidinpaint.inpaint(truth, MASKS, settings=settings)
        assert np.array_equal(result[~MASKS], truth[~MASKS])
        return float((result / light).std(0)[MASKS[0]].mean())

    assert unrest() < 0.5 * unrest("shading.on=false")
