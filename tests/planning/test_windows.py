"""Each frame belongs to one window; windows stay in their shots, hold all masks and respect the memory limit."""

import itertools
import logging
from collections.abc import Mapping
from dataclasses import dataclass
from unittest.mock import Mock

import numpy as np
import pytest

from vidinpaint.core.errors import MaskCoverageError, SettingError
from vidinpaint.core.window import Box, Window
from vidinpaint.planning.crops import find_crops
from vidinpaint.planning.windows import WindowSettings, affordable_memory, make_windows, window_memory

WIDTH, HEIGHT = 640, 360
FRAME_BYTES = WIDTH * HEIGHT * 3 // 2
MASK = Box(300, 100, 40, 30)


@dataclass(frozen=True)
class Masks:
    """The mask MASK (or others) in some frames; `full` frames are mask altogether."""

    frames: Mapping[int, tuple[Box, ...]]
    full: frozenset[int] = frozenset()
    pixels: int = WIDTH * HEIGHT

    def boxes(self, index: int) -> tuple[Box, ...]:
        return (Box(0, 0, WIDTH, HEIGHT),) if index in self.full else self.frames.get(index, ())

    def share(self, index: int) -> float:
        return 1.0 if index in self.full else sum(box.area for box in self.boxes(index)) / self.pixels


def _in_frames(*ranges: tuple[int, int]) -> Masks:
    boxes = (MASK,)
    return Masks({frame: boxes for start, stop in ranges for frame in range(start, stop)})


def _windows(shots: list[tuple[int, int]], masks: Masks, **settings: float) -> tuple[Window, ...]:
    return make_windows(
        shots,
        masks,
        WIDTH,
        HEIGHT,
        FRAME_BYTES,
        WindowSettings(**{"length": 80, "context": 20, "memory": 1200.0, **settings}),
    )  # type: ignore[arg-type]


def _owned(windows: tuple[Window, ...]) -> list[tuple[int, int]]:
    return [(window.start, window.stop) for window in windows]


def _read(windows: tuple[Window, ...]) -> list[tuple[int, int]]:
    return [(window.read_start, window.read_stop) for window in windows]


def test_a_short_shot_is_one_window() -> None:
    windows = _windows([(0, 100)], _in_frames((0, 100)))
    assert _owned(windows) == _read(windows) == [(0, 100)]
    assert windows[0].crops == (Box(236, 36, 168, 158),)


def test_a_long_shot_is_cut_evenly_with_context() -> None:
    windows = _windows([(0, 101)], _in_frames((0, 101)))
    assert _owned(windows) == [(0, 50), (50, 101)]
    assert _read(windows) == [(0, 70), (30, 101)]


def test_context_ends_at_the_cut() -> None:
    windows = _windows([(0, 30), (30, 31), (31, 200)], _in_frames((0, 200)))
    assert [window.shot for window in windows] == [0, 1, 2, 2, 2]
    assert _read(windows)[:3] == [(0, 30), (30, 31), (31, 107)]
    assert [window.index for window in windows] == list(range(5))


def test_a_clip_without_masks_passes_through() -> None:
    windows = _windows([(0, 250)], Masks({}))
    assert _owned(windows) == _read(windows)
    assert max(map(len, windows)) <= 80
    assert not any(window.crops for window in windows)


def test_a_mask_that_starts_late() -> None:
    windows = _windows([(0, 150)], _in_frames((110, 150)))
    assert _owned(windows) == [(0, 55), (55, 110), (110, 150)]
    assert _read(windows) == [(0, 55), (55, 110), (109, 150)]
    assert [bool(window.crops) for window in windows] == [False, False, True]


def test_short_stretches_without_masks_stay_with_their_neighbours() -> None:
    assert _owned(_windows([(0, 62)], _in_frames((11, 30), (41, 51)))) == [(0, 62)]
    assert _owned(_windows([(0, 64)], _in_frames((12, 30), (42, 52)))) == [
        (0, 12),
        (12, 30),
        (30, 42),
        (42, 52),
        (52, 64),
    ]


def test_windows_end_where_masks_do_and_read_one_frame_beyond() -> None:
    windows = _windows([(0, 150)], _in_frames((0, 90), (95, 150)))
    assert _owned(windows) == [(0, 90), (90, 150)]
    assert _read(windows) == [(0, 91), (90, 150)]


def test_only_the_owned_frames_decide_about_boxes() -> None:
    late = (Box(20, 20, 10, 10),)
    frames = dict.fromkeys(range(60), (MASK,)) | dict.fromkeys(range(60, 120), late)
    windows = _windows([(0, 120)], Masks(frames), length=60)
    assert [len(window.crops) for window in windows] == [1, 1]
    assert windows[0].crops != windows[1].crops


@pytest.mark.parametrize("seed", range(40))
def test_properties(seed: int) -> None:
    rng = np.random.default_rng(seed)
    count = int(rng.integers(1, 400))
    cuts = sorted({0, count, *rng.integers(0, count + 1, rng.integers(0, 5)).tolist()})
    shots = list(itertools.pairwise(cuts))
    starts = rng.integers(0, count, 4).tolist()
    masks = _in_frames(*((start, min(count, start + int(rng.integers(1, 120)))) for start in starts))
    length, context = int(rng.integers(2, 90)), int(rng.integers(0, 30))
    windows = _windows(shots, masks, length=length, context=context)
    assert [frame for window in windows for frame in range(window.start, window.stop)] == list(range(count))
    for window in windows:
        first, last = shots[window.shot]
        assert first <= window.read_start
        assert window.read_stop <= last
        assert len(window) <= length + context
        has_mask = any(masks.boxes(frame) for frame in range(window.start, window.stop))
        assert has_mask == bool(window.crops)
        if has_mask:
            before = range(window.start, max(first, window.start - context) - 1, -1)
            after = range(window.stop - 1, min(last, window.stop + context))
            for frames, end in ((before, window.read_start), (after, window.read_stop - 1)):
                assert end == next((frame for frame in frames if not masks.boxes(frame)), frames[-1])
        else:
            assert (window.read_start, window.read_stop) == (window.start, window.stop)


def _megabytes(window: Window) -> float:
    crops = sum(crop.area for crop in window.crops)
    return (4 * FRAME_BYTES + 86 * crops) * (window.read_stop - window.read_start) / 1e6


def test_memory_bounds_the_windows() -> None:
    everywhere = Masks({frame: (Box(20, 20, 600, 320),) for frame in range(300)})
    free = _windows([(0, 300)], everywhere, memory=5000)
    bounded = _windows([(0, 300)], everywhere, memory=1200)
    assert max(map(_megabytes, free)) > 1200 >= max(map(_megabytes, bounded)) > 300
    assert len(bounded) > len(free)
    assert max(map(len, bounded)) - min(map(len, bounded)) <= 1


@pytest.mark.parametrize(("side", "lengths"), [(500, range(31, 60)), (670, range(24, 36))])
def test_frugal_windows_take_less_memory_but_keep_24_frames(side: int, lengths: range) -> None:
    masks, settings = (
        Masks({frame: (Box(500, 40, side // 2, side),) for frame in range(240)}),
        WindowSettings(memory=8000),
    )
    usual, frugal = (
        make_windows([(0, 240)], masks, 1920, 1080, 3_110_400, settings, frugal=each) for each in (False, True)
    )
    assert max(map(len, frugal)) in lengths
    assert max(map(len, usual)) > max(map(len, frugal))


@pytest.mark.parametrize(
    ("scale", "side", "thick", "block"),
    [(1, 100, True, 1), (2, 100, True, 2), (1, 670, True, 2), (2, 670, True, 4), (1, 670, False, 1)],
)
def test_thick_masks_in_large_frames_get_blocks_instead_of_short_windows(
    scale: int, side: int, thick: bool, block: int
) -> None:
    box = Box(500 * scale, 40 * scale, side * scale // 2, side * scale)
    masks = Masks(dict.fromkeys(range(240), (box,)), pixels=1920 * 1080 * scale**2)
    frames, settings = (1920 * scale, 1080 * scale, 3_110_400 * scale**2), WindowSettings(memory=4000)
    without, chosen = (
        make_windows([(0, 240)], masks, *frames, settings, frugal=True, are_thick=each)
        for each in (None, lambda _: thick)
    )
    assert {window.block for window in chosen} == {block}
    assert len(chosen) < 0.7 * len(without) if block > 1 else chosen == without


def test_windows_without_masks_keep_to_the_memory() -> None:
    windows = make_windows([(0, 100)], Masks({}), 7680, 4320, 49_766_400, WindowSettings())
    assert max(map(len, windows)) * 4 * 49_766_400 <= 1200e6 * 4


def test_memory_that_is_too_small_is_said(caplog: pytest.LogCaptureFixture) -> None:
    everywhere = Masks({frame: (Box(20, 20, 600, 320),) for frame in range(60)})
    with caplog.at_level(logging.WARNING):
        windows = _windows([(0, 60)], everywhere, memory=50)
    assert max(map(len, windows)) == 8
    assert windows[1].read_start == windows[1].start - 4
    assert "memory" in caplog.text


def test_a_shot_that_is_mask_altogether_is_refused() -> None:
    masks = Masks({}, frozenset(range(10, 20)))
    with pytest.raises(MaskCoverageError, match="frames 10 to 19 completely"):
        _windows([(0, 10), (10, 20), (20, 30)], masks)
    assert len(_windows([(0, 21)], masks)) == 1


@pytest.mark.parametrize("settings", [{"length": 1}, {"context": -1}, {"margin": -1}, {"memory": -1}])
def test_absurd_settings(settings: dict[str, float]) -> None:
    with pytest.raises(SettingError, match=next(iter(settings))):
        WindowSettings(**{"length": 80, "context": 20, "memory": 1200.0, **settings})  # type: ignore[arg-type]


def test_a_fast_camera_needs_larger_crops() -> None:
    clip_masks = _in_frames((0, 60))
    still = make_windows([(0, 60)], clip_masks, WIDTH, HEIGHT, FRAME_BYTES, WindowSettings())
    fast = np.full(60, 8 / HEIGHT, np.float32)
    moving = make_windows([(0, 60)], clip_masks, WIDTH, HEIGHT, FRAME_BYTES, WindowSettings(), fast)
    mask = MASK
    assert still[0].crops[0].x <= mask.x - 64
    assert moving[0].crops[0].x == mask.x - 128
    assert moving[0].crops[0].area > 2 * still[0].crops[0].area


@pytest.mark.parametrize(("gigabytes", "limit"), [(0, 1600), (4, 1600), (16, 2700), (24, 4000), (512, 4000)])
def test_windows_are_longer_on_machines_with_more_memory(gigabytes: int, limit: float) -> None:
    assert window_memory(gigabytes * 10**9) == limit


@pytest.mark.parametrize(
    ("gigabytes", "limit"), [(0, 4000), (23, 4000), (6.1, 4000), (5.9, 2000), (2.9, 1000), (1, 500), (0.1, 500)]
)
def test_windows_are_shorter_only_where_little_memory_is_free(gigabytes: float, limit: float) -> None:
    assert affordable_memory(4000, round(gigabytes * 10**9)) == limit


def test_a_crop_reaches_as_far_as_a_swinging_camera_moves_in_one_frame() -> None:
    motion = np.full(10, 200 / HEIGHT, np.float32)
    (window,) = make_windows([(0, 10)], _in_frames((0, 10)), WIDTH, HEIGHT, FRAME_BYTES, WindowSettings(), motion)
    assert (window.crops[0].x, window.crops[0].width) == (MASK.x - 200, MASK.width + 400)


@pytest.mark.parametrize(("width", "area"), [(960, 110_000), (1280, 200_000)])
def test_a_fast_camera_gets_a_larger_crop_where_flow_is_downscaled(width: int, area: int) -> None:
    (crop,) = find_crops([(Box(400, 300, 100, 60),)], width, 720, 64, reach=600)
    assert crop.area == pytest.approx(area, rel=0.02)


@pytest.mark.parametrize("box", [MASK, Box(60, 60, WIDTH - 120, HEIGHT - 120)])
def test_room_for_shadows_is_asked_for_only_where_a_crop_can_grow(box: Box) -> None:
    room = Mock(wraps=Masks({0: (Box(0, 100, 340, 30),)}))
    (window,) = make_windows([(0, 1)], Masks({0: (box,)}), WIDTH, HEIGHT, FRAME_BYTES, WindowSettings(), room=room)
    assert window.crops[0].x == 0
    assert room.boxes.called == (box == MASK)


@pytest.mark.parametrize(("longest", "thick", "block"), [(640, True, 1), (320, True, 2), (1, True, 4), (320, False, 1)])
def test_blocks_can_be_asked_for_to_save_time(longest: int, thick: bool, block: int) -> None:
    frames, settings = (WIDTH, HEIGHT, FRAME_BYTES), WindowSettings(longest=longest)
    (window,) = make_windows([(0, 9)], _in_frames((0, 9)), *frames, settings, are_thick=lambda _: thick)
    assert window.block == block


def _ball(rests_from: int = 120, speed: int = 4) -> Masks:
    """It crosses the frame diagonally."""
    ways = [speed * min(frame, rests_from) for frame in range(120)]
    return Masks({frame: (Box(20 + way, 20 + way // 2, 20, 20),) for frame, way in enumerate(ways)})


def test_a_ball_gets_short_windows_with_small_crops() -> None:
    windows = _windows([(0, 120)], _ball(), length=120, memory=4000)
    assert _owned(windows) == [(start, start + 24) for start in range(0, 120, 24)]
    assert _read(windows)[1] == (18, 54)
    assert max(window.crop_pixels for window in windows) < 120 * WIDTH * HEIGHT / 10


def test_where_it_rests_the_window_is_long_and_reads_all_of_its_context() -> None:
    windows = _windows([(0, 120)], _ball(rests_from=48, speed=10), length=120, memory=4000)
    assert _owned(windows) == [(0, 24), (24, 48), (48, 120)]
    assert windows[-1].read_start == 28


def test_a_thing_that_is_no_faster_than_the_picture_keeps_its_long_window() -> None:
    """It may stand still before a camera that pans, and hide the same all the time."""
    settings, pan = WindowSettings(memory=4000), np.full(120, 4 / HEIGHT, np.float32)
    assert len(make_windows([(0, 120)], _ball(), WIDTH, HEIGHT, FRAME_BYTES, settings, pan)) == 1


def test_a_long_shadow_must_pass_as_well() -> None:
    ball, settings = _ball(), WindowSettings(memory=4000)
    room = Masks({frame: (Box(box.x, box.y, 100, 60),) for frame, (box,) in ball.frames.items()})
    assert len(make_windows([(0, 120)], ball, WIDTH, HEIGHT, FRAME_BYTES, settings, room=room)) == 1
