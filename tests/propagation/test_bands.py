"""The rolling bands of a lamp are found where there are any, and go on through a mask."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.propagation.bands.bands import Bands
from vidinpaint.propagation.bands.find import find_bands
from vidinpaint.propagation.exposure_change import Thumbnail

T, H, W = 16, 120, 160


def scene(speed: float = 3.0) -> np.ndarray:
    return (0.4 + 0.4 * pan(T, H, W, speed)).astype(np.float32)


def light(per_frame: float = 0.2) -> np.ndarray:
    """float32 (T, H, 1, 1)."""
    frames, rows = np.ogrid[:T, :H]
    return (0.85 + 0.15 * np.cos(2 * np.pi * (per_frame * frames + 3 * rows / H)))[..., None, None].astype(np.float32)


def found(frames: np.ndarray) -> Bands | None:
    small = [cv2.resize(frame, None, fx=0.5, fy=0.5, interpolation=cv2.INTER_AREA) for frame in frames]
    return find_bands([Thumbnail.of(one, np.ones(one.shape[:2], np.float32)) for one in small], Dis().between)


@pytest.mark.parametrize("axis", [1, 2], ids=["rows", "columns"])
def test_they_are_taken_out_although_the_camera_moves(axis: int) -> None:
    frames = (scene() * light()).swapaxes(1, axis).copy()
    bands = found(frames)
    assert bands
    bands.remove(frames)
    assert np.log(frames.swapaxes(1, axis) / scene()).std() < 0.1 * np.log(light()).std()


def test_stripes_that_move_with_the_scene_are_none() -> None:
    tall = scene()[0].repeat(2, 0) * np.tile(light()[0], (2, 1, 1))
    assert found(np.stack([tall[6 * t : 6 * t + H] for t in range(T)])) is None


def test_less_than_a_band_that_passes_may_be_a_shadow() -> None:
    assert found(scene() * light(per_frame=0.04)) is None


def test_a_part_of_a_crop_gets_the_gains_of_its_own_rows() -> None:
    crop, part = Box(20, 10, 120, 100), Box(30, 40, 50, 20)
    bands = Bands(np.repeat(0.7 / light(), 3, 3)).placed(crop, (W, H), (100, 120)).cut(slice(2, 5)).part(part)
    given, even = (each[2:5, *crop.slices][:, *part.slices] for each in (scene() * light(), scene()))
    frames = given.copy()
    bands.remove(frames)
    assert np.abs(frames - 0.7 * even).max() < 1e-5
    bands.restore(frames)
    assert np.abs(frames - given).max() < 1e-5


def test_they_go_on_through_a_mask() -> None:
    frames = np.rint(255 * scene(speed=0.0) * light()).astype(np.uint8)
    masks = np.zeros(frames.shape[:3], bool)
    masks[5:11, 30:90, 20:140] = True
    result = vidinpaint.inpaint(frames, masks)
    assert np.abs(result.astype(int) - frames)[masks].mean() < 2
