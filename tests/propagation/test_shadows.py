"""The shadow of an object is removed with it."""

from pathlib import Path

import av
import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan
from vidinpaint.numerics.morphology import dilate

T, H, W = 12, 120, 160
GROUND = pan(T, H, W, 0.0) * np.float32(0.8) + np.float32(0.2)


def moving_object() -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Frames uint8 with a black box that walks over the ground with its shadow, the box's masks, and the ground."""
    frames, masks = (GROUND * 255).astype(np.uint8), np.zeros((T, H, W), bool)
    truth = frames.copy()
    for t in range(T):
        x = 10 + 10 * t
        masks[t, 40:70, x : x + 16] = True
        frames[t, 70:80, x : x + 22] = (frames[t, 70:80, x : x + 22] * 0.6).astype(np.uint8)
        frames[t][masks[t]] = 0
    return frames, masks, truth


def test_with_the_object_its_shadow_goes_only_if_asked() -> None:
    frames, masks, truth = moving_object()
    shadow = (frames != truth).any(-1) & ~masks
    kept = vidinpaint.inpaint(frames, masks)
    assert np.array_equal(kept[~masks], frames[~masks])
    removed = vidinpaint.inpaint(frames, masks, shadows=True)

    def error(result: np.ndarray) -> float:
        return float(np.square(result[shadow].astype(float) - truth[shadow]).mean())

    assert error(removed) < error(kept) / 4  # 6 dB
    far = np.ones_like(masks)
    far[:, 25:95] = False
    assert np.array_equal(removed[far], frames[far])


def test_bits_of_the_object_inside_its_mask_go_with_it() -> None:
    frames, masks, truth = moving_object()
    bits = np.zeros_like(masks)
    for t in range(T):
        bits[t, 50:52, 15 + 10 * t : 17 + 10 * t] = True
    result = vidinpaint.inpaint(frames, masks & ~bits, shadows=True)
    assert np.median(np.abs(result[bits].astype(float) - truth[bits])) < 20  # they are black


def test_only_shadows_on_the_ground_are_removed_if_asked() -> None:
    frames, masks, truth = moving_object()
    above = np.zeros_like(masks)
    for t in range(T):
        above[t, 40:50, 26 + 10 * t : 38 + 10 * t] = True
    frames[above] = (frames[above] * 0.6).astype(np.uint8)
    below = (frames != truth).any(-1) & ~masks & ~above
    result = vidinpaint.inpaint(frames, masks, settings=["shadows.when=ground"])
    changed = (result != frames).any(-1)
    assert changed[below].mean() > 0.9
    assert changed[above].mean() < 0.1


def test_under_masks_that_outline_nothing_only_grow_auto_takes_the_shadow() -> None:
    frames, masks, truth = moving_object()
    shadow = (frames != truth).any(-1) & ~dilate(masks, 4)
    auto, number = (vidinpaint.inpaint(frames, masks, grow=grow) for grow in ("auto", 3))
    assert np.array_equal(number[shadow], frames[shadow])
    assert np.abs(auto[shadow].astype(int) - truth[shadow]).mean() < 5


def test_a_shadow_that_hardly_leaves_its_place_on_plain_ground_goes_with_its_object() -> None:
    sand = ((np.float32(0.7) + np.float32(0.05) * GROUND) * 255).astype(np.uint8)
    masks, shadow = np.zeros((2, T, H, W), bool)
    for t in range(T):
        masks[t, 40:70, 30 + 2 * t : 80 + 2 * t] = shadow[t, 70:82, 30 + 2 * t : 90 + 2 * t] = True
    frames = np.where(masks[..., None], 0, np.where(shadow[..., None], sand // 2, sand))
    result = vidinpaint.inpaint(frames, masks, shadows=True)
    assert np.abs(result[shadow].astype(int) - sand[shadow]).mean() < 5  # 66 by comparing frames alone


@pytest.mark.slow
def test_a_shadow_that_is_longer_than_the_margin_of_crops_goes_whole() -> None:
    truth = np.uint8(80 + 120 * pan(16, 240, 560, 6.0))
    masks, shadow = box_masks(16, 240, 560, (80, 50, 36, 100)), np.zeros((16, 240, 560), bool)
    for step in range(180):
        shadow[:, 140 + step // 4 : 154 + step // 4, 96 + step] = True
    result = vidinpaint.inpaint(np.where((shadow | masks)[..., None], truth // 2, truth), masks, shadows=True)
    shadow[..., :240] = False
    assert np.abs(result[shadow].astype(int) - truth[shadow]).mean() < 5  # it is 70 levels deep


@pytest.mark.slow
def test_no_crack_stays_between_a_mask_and_its_shadow_where_colour_is_subsampled(tmp_path: Path) -> None:
    truth, (y, x) = np.uint8(110 + 60 * pan(12, 300, 854, 14.0)), np.ogrid[:300, :854]
    masks = np.stack([abs(x - 400 - t) + abs(y - 110) < 100 for t in range(12)])
    shadow = np.stack([np.hypot((x - 400 - t) / 6, y - 172) < 17 for t in range(12)])
    with av.open(str(tmp_path / "clip.mkv"), "w") as container:
        stream = container.add_stream("ffv1", 25, width=854, height=300, pix_fmt="yuv420p")
        for frame in np.where((shadow | masks)[..., None], 10, truth):
            container.mux(stream.encode(av.VideoFrame.from_ndarray(frame, "rgb24")))
    vidinpaint.inpaint(tmp_path / "clip.mkv", masks, tmp_path / "result", grow=0, shadows=True)
    assert min(cv2.imread(str(path)).min() for path in (tmp_path / "result").glob("*.png")) > 60
