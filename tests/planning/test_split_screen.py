"""The dividers of a split screen are found to the pixel, and its panes are inpainted apart."""

from fractions import Fraction

import numpy as np
import pytest

import vidinpaint
from tests.planning.test_black_bars import GREY
from tests.scenes import box_masks, pan
from vidinpaint.core.window import Box
from vidinpaint.execution.jobs.plan_file import known_values, read_values
from vidinpaint.planning.crops import find_crops
from vidinpaint.planning.dividers import Dividers
from vidinpaint.planning.split_screen import SplitScreen
from vidinpaint.planning.timeline import Timeline, joined
from vidinpaint.stages import plan
from vidinpaint.video.thumbnails import ScannedFrame

T, H, W = 9, 96, 200
DARK, BRIGHT = ((level + 60 * pan(T, H, W, dx, seed=level)).astype(np.uint8) for level, dx in ((20, 3), (140, -2)))


def _divided(column: int, line: int = 0) -> np.ndarray:
    frames = np.concatenate([DARK[:, :, :column], BRIGHT[:, :, column:]], 2)
    frames[:, :, column : column + line] = 255
    return frames


def _found(frames: np.ndarray, *shots: tuple[int, int]) -> tuple[SplitScreen, ...]:
    dividers = Dividers()
    for frame in frames:
        scanned = ScannedFrame.of(0, [frame[..., 1]], GREY, 72)
        dividers.watch(scanned.rows, scanned.columns)
    return dividers.of(shots or [(0, len(frames))])


@pytest.mark.parametrize(("column", "line", "expected"), [(100, 0, (100,)), (67, 0, (66, 68)), (99, 3, (98, 102))])
def test_a_seam_or_a_line_is_found_in_both_directions(column: int, line: int, expected: tuple[int, ...]) -> None:
    assert _found(_divided(column, line)) == (SplitScreen(0, T, expected, ()),)
    assert _found(_divided(column, line).swapaxes(1, 2)) == (SplitScreen(0, T, (), expected),)


def test_a_line_keeps_the_side_that_is_like_its_pane_for_half_of_its_length() -> None:
    frames = _divided(60, 4)
    frames[:, : H // 2, 64:90] = 255
    assert _found(frames) == (SplitScreen(0, T, (60, 64), ()),)


def test_only_the_shots_that_are_divided() -> None:
    assert _found(np.concatenate([DARK, _divided(100)]), (0, T), (T, 2 * T)) == (SplitScreen(T, 2 * T, (100,), ()),)


def test_an_edge_that_moves_or_that_somebody_stands_before_is_no_divider() -> None:
    assert not _found(np.stack([_divided(90 + t)[t] for t in range(T)]))
    door = _divided(60)
    door[:, 30:66, 40:80] = DARK[:, 30:66, 40:80]
    assert not _found(door)


def test_a_faint_line_on_a_screen_is_no_divider() -> None:
    frames = np.full_like(DARK, 250)
    frames[:, :, 100] = 232
    assert not _found(frames)


def test_a_caption_may_hide_a_part_of_a_divider_in_the_middle() -> None:
    frames = _divided(100)
    frames[:, 30:66, 80:120] = 128
    assert _found(frames)


def test_the_edges_of_a_panel_that_is_removed_divide_nothing() -> None:
    frames = DARK.copy()
    frames[:, 60:80, 20:180] = 255
    assert not _found(frames)
    frames[:, 60:80] = 255
    (screen,), whole = _found(frames), Box(0, 0, W, H)
    assert screen.panes(whole, [Box(0, 60, W, 20)]) == [whole]
    assert len(screen.panes(whole, [Box(50, 62, 100, 16)])) == 3, "only the words on it"


def test_an_edge_that_an_object_passes_before_divides_nothing() -> None:
    screen, across = SplitScreen(0, T, (60, 100), (48,)), [Box(80 + t, 10, 40, 20) for t in range(T)]
    assert screen.not_crossed(across, W, H) == SplitScreen(0, T, (60,), (48,))
    assert screen.not_crossed(across[:2], W, H) == screen, "a slip of the masks"
    assert screen.not_crossed([Box(70, 10, 33, 20)] * T, W, H) == screen, "it is cut off there, and its mask is grown"


def _pole() -> np.ndarray:
    """A resting camera before a pole with stripes, which passes for a divider."""
    frames = np.repeat(BRIGHT[:1], 2 * T, 0)
    frames[:, :, 98:102] = np.where(np.arange(H) // 5 % 2, 20, 90)[:, None, None]
    assert _found(frames)
    return frames


def test_a_pole_behind_a_subtitle_is_taken_from_the_frames_that_show_it() -> None:
    truth, masks = _pole(), box_masks(2 * T, H, W, (70, 40, 60, 12))
    masks[:3] = masks[-3:] = False
    result = vidinpaint.inpaint(truth * ~masks[..., None], masks, grow=0)
    assert np.abs(result - truth.astype(int)).max() <= 2


def test_an_object_that_passes_a_pole_is_inpainted_in_one_crop(monkeypatch: pytest.MonkeyPatch) -> None:
    plans, make_windows = [], plan.make_windows
    monkeypatch.setattr(plan, "make_windows", lambda *given: plans.append(make_windows(*given)) or plans[-1])
    frames, masks = _pole(), np.zeros((2 * T, H, W), bool)
    for t in range(2 * T):
        frames[t, 35:60, 55 + 3 * t :][:, :40], masks[t, 35:60, 55 + 3 * t :][:, :40] = DARK[0, :25, :40], True
    vidinpaint.inpaint(frames, masks, settings=["mask_fit.tracked=true"])
    assert [len(window.crops) for window in plans[0]] == [1]


def test_the_edge_of_a_bar_divides_nothing() -> None:
    panes = SplitScreen(0, T, (30, 100), ()).panes(Box(28, 0, 144, H), [])
    assert panes == [Box(28, 0, 72, H), Box(100, 0, 72, H)]


def test_crops_end_at_a_divider_unless_a_mask_hides_all_of_it() -> None:
    panes = SplitScreen(0, T, (98, 102), ()).panes(Box(0, 0, W, H), [])
    assert find_crops([(Box(80, 30, 40, 20),)], W, H, 64, panes=panes) == tuple(panes)
    assert find_crops([(Box(20, 30, 40, 20),)], W, H, 64, panes=panes) == (panes[0],)
    assert len(find_crops([(Box(80, 0, 40, H),)], W, H, 64, panes=panes)) == 1


def test_parts_of_a_timeline_and_its_file_keep_the_dividers() -> None:
    part = Timeline(np.arange(T), Fraction(1), ((0, T),), np.zeros(T), split_screens=(SplitScreen(0, T, (98,), (4,)),))
    whole = joined([part], [(5, 5 + T)], np.arange(20), Fraction(1))
    read = read_values(known_values({"timeline": whole}))["timeline"]
    assert read.split_screens == (SplitScreen(5, 5 + T, (98,), (4,)),)


@pytest.mark.parametrize("settings", [[], ["plan.length=5", "plan.context=1"], ["plan.longest=100"]])
@pytest.mark.slow
def test_the_line_stays_straight_and_no_pane_runs_into_the_other(settings: list[str]) -> None:
    truth, masks = _divided(98, 4), box_masks(T, H, W, (70, 30, 60, 30))
    result = vidinpaint.inpaint(truth * ~masks[..., None], masks, grow=0, settings=settings)
    assert result[:, :, 98:102].min() >= 250
    assert result[:, :, :98].max() < 100
    assert 120 < result[:, :, 102:].min() <= result[:, :, 102:].max() < 220
