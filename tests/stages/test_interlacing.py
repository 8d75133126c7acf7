"""Interlaced clips are inpainted field by field, and stay interlaced."""

from dataclasses import replace
from fractions import Fraction
from pathlib import Path
from unittest.mock import Mock

import av
import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan, psnr, woven
from tests.video.clips import Recipe, pixel_format, write
from vidinpaint.core.clip import Clip, Colour
from vidinpaint.core.window import Box, Window
from vidinpaint.execution.jobs.plan_file import known_values, read_values
from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.marks.template import Template
from vidinpaint.numerics.morphology import dilate
from vidinpaint.planning.timeline import Timeline
from vidinpaint.stages.found_shadows import Shadows
from vidinpaint.stages.interlacing import Deinterlace, Interlace
from vidinpaint.stages.shadows import IncludeShadows
from vidinpaint.video.info import FieldOrder
from vidinpaint.video.interlacing.deinterlace import deinterlaced
from vidinpaint.video.interlacing.reader import deinterlacing
from vidinpaint.video.readers import open_reader

T, H, W = 10, 96, 128
PICTURES = np.rint(255 * pan(2 * T, H, W, 3, 0.6)).astype(np.uint8)
MASKS = box_masks(T, H, W, (51, 37, 22, 19))
HALF = np.full(T, 0.5, np.float32)
TIMELINE = Timeline(np.arange(T), Fraction(1, 25), ((0, T),), np.zeros(T, np.float32), field_delays=HALF)
WINDOW = Window(0, 0, 0, T, 0, T, (Box(0, 0, W, H),))


def clip_of(frames: np.ndarray) -> Clip:
    """uint8 (T, H, W, 3) as Y, U and V; each field has its own rows of chroma."""
    rows = np.add.outer(range(0, H, 4), (0, 1)).ravel()
    planes = frames[..., 0].copy(), frames[..., 1][:, rows, ::2], frames[..., 2][:, rows, ::2]
    return Clip(planes, pixel_format("yuv420p"), Colour(), np.arange(len(frames)), Fraction(1, 25))


@pytest.mark.parametrize("first", [0, 1], ids=["top field first", "bottom field first"])
def test_both_fields_get_the_background_of_their_own_moment(first: int) -> None:
    truth = woven(PICTURES[first::2], PICTURES[1 - first :: 2])
    given = np.where(MASKS[..., None], np.uint8((255, 0, 255)), truth)
    result, whole = (vidinpaint.inpaint(given, MASKS, settings=[f"scan.fields={on}"]) for on in ("true", "false"))
    for rows in (slice(0, None, 2), slice(1, None, 2)):
        new, old = (psnr(one[:, rows] / 255, truth[:, rows] / 255, MASKS[:, rows]) for one in (result, whole))
        assert new > old + 3
    np.testing.assert_array_equal(result[~MASKS], given[~MASKS])


@pytest.mark.parametrize(("opacity", "by_fields"), [(0.4, False), (0.9, True)])
def test_a_faint_mark_keeps_both_of_its_fields_beside_a_crop_that_does_not(opacity: float, by_fields: bool) -> None:
    left, right, everywhere = Box(0, 0, 40, H), Box(40, 0, W - 40, H), np.ones((19, 22), bool)
    template = Template(
        np.full((19, 22), opacity, np.float32), np.ones((19, 22, 3), np.float32), np.zeros((19, 22), np.float32)
    )
    marks = Marks((PlacedMark(template, everywhere, everywhere, 51, 37, 0, T, np.ones(T, np.float32), 0.9),))
    masks, window = MASKS | box_masks(T, H, W, (10, 40, 12, 12)), replace(WINDOW, crops=(left, right))
    frames = clip_of(woven(PICTURES[0::2], PICTURES[1::2]))
    pictures = Deinterlace()(frames, Mock(read=lambda start, stop: masks), TIMELINE, window, marks)
    changed = pictures.planes[0] != frames.planes[0]
    assert [changed[:, *crop.slices].any() for crop in window.crops] == [True, by_fields]
    pictures.planes[0][masks] //= 2
    luma = Interlace()(frames, TIMELINE, masks, window, pictures, marks).planes[0]
    assert np.array_equal(luma[MASKS], frames.planes[0][MASKS] // 2) != by_fields
    np.testing.assert_array_equal(luma[~masks], frames.planes[0][~masks])


def test_what_a_mask_hides_does_not_get_into_the_rows_beside_it() -> None:
    frames = woven(PICTURES[0::2], PICTURES[1::2])
    white, black = (deinterlaced(clip_of(np.where(MASKS[..., None], level, frames)), HALF, MASKS) for level in (255, 0))
    np.testing.assert_array_equal((white.planes[0] != black.planes[0]), MASKS)
    assert not (white.planes[1] != black.planes[1])[~dilate(MASKS, 2, "square")[:, ::2, ::2]].any()
    assert psnr(white.planes[0] / 255, PICTURES[0::2, ..., 0] / 255, ~MASKS) > 28


def test_a_single_frame_is_read_as_it_is_among_others() -> None:
    frames, pts = woven(PICTURES[0::2], PICTURES[1::2]), np.arange(T)
    with deinterlacing(open_reader(frames), HALF, lambda start, stop: MASKS[start:stop]) as reader:
        single, whole = reader.read(pts, 4, 5).planes[0][0], reader.read(pts, 0, T).planes[0][4]
    np.testing.assert_array_equal(single, whole)
    assert (single != frames[4, ..., 0]).any()


def test_a_camera_that_shakes_between_the_fields_is_followed() -> None:
    later = np.roll(PICTURES[1::2], 4, axis=2)
    frames = clip_of(woven(PICTURES[0::2], later))
    result = Interlace()(frames, TIMELINE, MASKS, WINDOW, clip_of(PICTURES[0::2]))
    assert psnr(result.planes[0][:, 1::2] / 255, later[:, 1::2, :, 0] / 255, MASKS[:, 1::2]) > 32
    far = ~dilate(MASKS, 2, "square")[:, ::2, ::2]
    np.testing.assert_array_equal(result.planes[1][far], frames.planes[1][far])


def test_a_shadow_is_removed_where_the_second_field_has_it() -> None:
    shadow = np.stack([np.roll(mask, (30, 3 * t), (0, 1)) for t, mask in enumerate(MASKS)])
    found = Shadows(MASKS | shadow, MASKS)
    np.testing.assert_array_equal(
        IncludeShadows()(found, MASKS, WINDOW, replace(TIMELINE, field_delays=None)), found.mask
    )
    np.testing.assert_array_equal(IncludeShadows()(found, MASKS, WINDOW, TIMELINE)[2], found.mask[2] | shadow[3])


def test_workers_read_the_delays_from_the_plan() -> None:
    np.testing.assert_array_equal(read_values(known_values({"timeline": TIMELINE}))["timeline"].field_delays, HALF)


def flagged_file(path: Path, order: FieldOrder) -> Path:
    parameters = f"{'tff' if order == 'top' else 'bff'}=1:keyint=5:scenecut=0"
    write(path, Recipe(size=(64, 64), options={"x264-params": parameters}, field_order=order))
    return path


@pytest.mark.parametrize(
    ("order", "codec", "mask"),
    [("top", "h264", "8,8,8,8"), ("bottom", "ffv1", "8,8,8,8"), ("bottom", "h264", "8,8,8,8@0-0.1")],
)
def test_the_result_is_flagged_as_the_source_is(tmp_path: Path, order: FieldOrder, codec: str, mask: str) -> None:
    clip, out = flagged_file(tmp_path / "in.mp4", order), tmp_path / "out.mp4"
    notes = " ".join(vidinpaint.inpaint(clip, mask, out, settings=[f"encode.codec={codec}"]).notes)
    with open_reader(out) as reader:
        assert reader.info.field_order == order
    assert "flagged" not in notes
    assert ("15 of 20 frames were copied" in notes) == ("@" in mask)


def test_a_codec_without_fields_says_what_is_lost(tmp_path: Path) -> None:
    clip = flagged_file(tmp_path / "in.mp4", "top")
    report = vidinpaint.inpaint(clip, "8,8,8,8", tmp_path / "out.mp4", settings=["encode.codec=vp9"])
    assert any("no longer flagged as interlaced" in note for note in report.notes)


def test_a_part_of_an_interlaced_result_is_made_again(tmp_path: Path) -> None:
    clip, out = flagged_file(tmp_path / "in.mp4", "top"), tmp_path / "out.mp4"
    vidinpaint.inpaint(clip, "8,8,8,8", out, keep_work=True)
    vidinpaint.redo(out, "5-9", "30,30,8,8")
    with open_reader(out) as reader, av.open(str(out)) as container:
        assert reader.info.field_order == "top"
        assert all(frame.interlaced_frame for frame in container.decode(video=0))
