"""Large frames that are inpainted in blocks of pixels come back with their detail, and exact outside the masks."""

from dataclasses import replace
from fractions import Fraction

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, psnr
from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import Clip, Colour, PixelFormat
from vidinpaint.core.window import Box, Window
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_any, block_means, enlarged
from vidinpaint.planning import windows
from vidinpaint.propagation.detail import with_detail
from vidinpaint.propagation.full_size_luma import NO_LUMA, luma_codes
from vidinpaint.stages.composite import Composite
from vidinpaint.stages.crop import CropMask
from vidinpaint.video.pixels.blocks import rgb_in_blocks
from vidinpaint.video.pixels.colour import rgb_from_planes

T, H, W = 14, 131, 203  # no side is a whole number of blocks
OBJECT, SHADOW = (36, 20, 30), (64, 44, 18)  # y, width, height
LUMA = np.array([0.299, 0.587, 0.114]) / 255


def _in_blocks(monkeypatch: pytest.MonkeyPatch, block: int) -> None:
    """Frames that the planner would choose them for are too large for a test."""
    monkeypatch.setattr(windows._Planner, "_blocks", lambda *_: iter([block]))


def _scene(speed: float) -> np.ndarray:
    """uint8 (T, H, W, 3): a pan over a picture whose luma has detail down to single pixels."""
    fine = cv2.GaussianBlur(np.random.default_rng(1).normal(0, 0.12, (H, W + 80)).astype(np.float32), (0, 0), 0.6)
    moved = [cv2.warpAffine(fine, np.array([[1, 0, -speed * t], [0, 1, 0]], float), (W, H)) for t in range(T)]
    return np.rint(255 * np.clip(pan(T, H, W, speed) + np.stack(moved)[..., None], 0, 1)).astype(np.uint8)


def _fine(frames: np.ndarray, block: int) -> np.ndarray:
    """What is finer than the blocks."""
    grey = frames.mean(-1).astype(np.float32)
    return np.stack([one - enlarged(block_means(one, block), block)[:H, :W] for one in grey])


def _moving_masks() -> np.ndarray:
    return np.stack([box_masks(1, H, W, (9 + 13 * t, 91, 33, 40))[0] for t in range(T)])  # up to two edges


@pytest.mark.parametrize(("block", "speed"), [(2, 3), (2, 0), (4, 3)])
def test_what_other_frames_show_comes_back_with_its_detail(
    monkeypatch: pytest.MonkeyPatch, block: int, speed: float
) -> None:
    _in_blocks(monkeypatch, block)
    truth, masks = _scene(speed), _moving_masks()
    given = np.where(masks[..., None], np.uint8(255), truth)
    result = vidinpaint.inpaint(given, masks, grow=0)
    assert np.array_equal(result[~masks], given[~masks])
    assert np.corrcoef(_fine(result, block)[masks], _fine(truth, block)[masks])[0, 1] > 0.8
    assert psnr(result @ LUMA, truth @ LUMA, masks) > 30  # colours that are finer than a block are lost


def test_what_no_frame_shows_is_synthesised_with_detail(monkeypatch: pytest.MonkeyPatch) -> None:
    _in_blocks(monkeypatch, 2)
    truth, masks = _scene(0), box_masks(T, H, W, (81, 45, 41, 39))
    result = vidinpaint.inpaint(np.where(masks[..., None], np.uint8(255), truth), masks, grow=0)
    assert _fine(result, 2)[masks].std() > 0.6 * _fine(truth, 2)[masks].std()
    assert np.abs(result[masks].mean() - truth[masks].mean()) < 25


def test_a_shadow_is_brightened_with_the_detail_that_only_it_has_seen(monkeypatch: pytest.MonkeyPatch) -> None:
    _in_blocks(monkeypatch, 2)
    masks, shadows = (
        np.stack([box_masks(1, H, W, (20 + 5 * t, *rest))[0] for t in range(T)]) for rest in (OBJECT, SHADOW)
    )
    truth = pan(T, H, W, 1.0) * 0.6 + 0.2
    specks = dilate(np.random.default_rng(0).random((T, H, W)) < 0.006, 2) & dilate(shadows, 4)
    truth[specks] = 0.95  # for one frame each
    gain = 1 - 0.4 * np.stack([cv2.GaussianBlur(shadow.astype(np.float32), (0, 0), 2.5) for shadow in shadows])
    given = np.where(masks[..., None], (1, 0, 0), truth * gain[..., None])
    result = vidinpaint.inpaint(np.rint(255 * given).astype(np.uint8), masks, shadows=True) / 255
    inside = shadows & specks & ~dilate(masks, 4)
    assert psnr(result, truth, inside) > psnr(given, truth, inside) + 12  # 18; with blocks alone 7


def test_luma_of_another_picture_is_left_out() -> None:
    own, other = (picture.mean(-1).astype(np.float32) / 255 for picture in _scene(3)[[0, -1], :128, :200])
    grey = block_means(own, 2)
    blocks, plain = np.dstack([grey] * 3), enlarged(grey, 2)
    assert np.abs(with_detail(blocks, grey, luma_codes(own, 2))[..., 0] - own).max() < 1e-3
    assert (
        np.abs(with_detail(blocks, grey, luma_codes(other, 2))[..., 0] - plain).mean()
        < 0.1 * np.abs(own - plain).mean()
    )


@pytest.mark.parametrize(
    ("chroma_x", "chroma_y", "full_range"), [(1, 1, False), (1, 1, True), (1, 0, False), (0, 0, False)]
)
@pytest.mark.parametrize("block", [2, 4])
def test_blocks_have_the_mean_colour_of_their_pixels(
    block: int, chroma_x: int, chroma_y: int, full_range: bool
) -> None:
    format, crop = PixelFormat("", "yuv", 8, chroma_x, chroma_y), Box(4, 8, 24, 16)
    ramps = [100 + np.indices(format.plane_shape(plane, 32, 32))[plane % 2][None] * 2 for plane in range(3)]
    clip = Clip(tuple(map(np.uint8, ramps)), format, Colour("bt709", full_range), np.zeros(1, np.int64), Fraction(1))
    assert np.abs(rgb_in_blocks(clip, crop, block)[0] - block_means(rgb_from_planes(clip, crop)[0], block)).max() < 1e-3


def test_blocks_are_written_into_ten_bit_planes_under_the_mask_only() -> None:
    format, crop = PixelFormat("yuv420p10le", "yuv", 10, 1, 1), Box(20, 10, W - 20, H - 10)
    planes = tuple(np.full((1, *format.plane_shape(plane, H, W)), 512, np.uint16) for plane in range(3))
    clip = Clip(planes, format, Colour(), np.zeros(1, np.int64), Fraction(1, 25))
    mask, window = box_masks(1, H, W, (170, 101, 33, 30)), replace(Window(0, 0, 0, 1, 0, 1, (crop,)), block=2)
    luma = np.random.default_rng(0).uniform(0.2, 0.8, (crop.height, crop.width)).astype(np.float32)
    source = block_any(mask[:, *crop.slices], 2).astype(np.uint8)
    canvas = Canvas(np.dstack([block_means(luma, 2)] * 3)[None], source, luma=luma_codes(luma, 2)[None])
    written = Composite()(clip, mask, [canvas], window).planes[0]
    assert (written[~mask] == 512).all()
    assert np.abs(written[mask] - (64 + 876 * luma[mask[0][crop.slices]])).max() <= 1


@pytest.mark.parametrize("block", [2, 4])
def test_the_colour_of_what_is_removed_does_not_tint_the_fill(monkeypatch: pytest.MonkeyPatch, block: int) -> None:
    _in_blocks(monkeypatch, block)
    truth, masks = _scene(0)[:4], box_masks(4, H, W, (81, 45, 42, 38))
    red, green = (np.where(masks[..., None], paint, truth) for paint in 255 * np.eye(3, dtype=np.uint8)[:2])
    assert np.array_equal(vidinpaint.inpaint(red, masks, grow=0), vidinpaint.inpaint(green, masks, grow=0))


def _grey_clip() -> Clip:
    format = PixelFormat("yuv420p", "yuv", 8, 1, 1)
    planes = tuple(np.full((1, *format.plane_shape(plane, 64, 64)), 128, np.uint8) for plane in range(3))
    return Clip(planes, format, Colour("bt709", True), np.zeros(1, np.int64), Fraction(1, 25))


def test_blocks_beside_a_mask_stay_known_and_lose_the_colour_that_has_leaked() -> None:
    clip, mask, crop = _grey_clip(), box_masks(1, 64, 64, (20, 20, 20, 20)), Box(0, 0, 64, 64)
    clip.planes[0][:, 18:20], clip.planes[1][:, 9:21, 9:21] = 90, 160
    hidden = CropMask(fringe=False)(clip, mask, crop, Window(0, 0, 0, 1, 0, 1, (crop,), 2))
    assert np.array_equal(hidden, mask[:, ::2, ::2])
    assert np.abs(255 * rgb_in_blocks(clip, crop, 2, hidden) - clip.planes[0][:, ::2, ::2, None])[~hidden].max() < 0.5


def test_what_the_canvas_has_beside_the_mask_leaves_no_line_in_it() -> None:
    clip, mask, crop = _grey_clip(), box_masks(1, 64, 64, (20, 20, 20, 20)), Box(0, 0, 64, 64)
    source = block_any(mask, 2).astype(np.uint8)
    pixels = np.stack([source * np.float32(128 / 255)] * 3, -1)
    canvas = Canvas(pixels, source, luma=np.full(mask.shape, NO_LUMA, np.int16))
    assert (Composite()(clip, mask, [canvas], Window(0, 0, 0, 1, 0, 1, (crop,), 2)).planes[0] == 128).all()


@pytest.mark.parametrize("block", [2, 4])
def test_grain_that_is_finer_than_a_block_does_not_freeze(monkeypatch: pytest.MonkeyPatch, block: int) -> None:
    _in_blocks(monkeypatch, block)
    noisy = 100 + 50 * pan(T, H, W, 0) + np.random.default_rng(0).normal(0, 3, (T, H, W, 1))
    masks = box_masks(T, H, W, (80, 44, 40, 40))
    changes = np.diff(_fine(vidinpaint.inpaint(noisy.astype(np.uint8), masks, grow=0), block), axis=0)
    assert changes[masks[1:]].std() == pytest.approx(changes[~masks[1:]].std(), rel=0.25)
