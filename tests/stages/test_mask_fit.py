"""Masks that end inside an object are widened; others, and those that a user widens, stay as they are."""

from pathlib import Path

import av
import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan, texture

T, H, W = 8, 120, 160


def discs(radius: int) -> np.ndarray:
    y, x = np.mgrid[:H, :W]
    return np.stack([np.hypot(x - 50 - 8 * t, y - 60) <= radius for t in range(T)])


@pytest.fixture(scope="module")
def clip() -> np.ndarray:
    """A dark disc of 16 pixels with a soft edge, before a camera that pans."""
    frames = pan(T, H, W, 1.0) * np.float32(0.6) + np.float32(0.4)
    for frame, disc in zip(frames, discs(16)):
        frame *= 1 - cv2.GaussianBlur(disc.astype(np.float32), (0, 0), 1.5)[..., None]
    return np.rint(frames * 255).astype(np.uint8)


def changed(clip: np.ndarray, masks: np.ndarray, **options: object) -> np.ndarray:
    """Whether anything outside the masks has changed."""
    result = vidinpaint.inpaint(clip, masks, config="preview", **options)
    return np.asarray((result != clip).any(-1) & ~masks)


def test_a_tight_mask_is_widened(clip: np.ndarray) -> None:
    rim = discs(18) & ~discs(16)
    assert changed(clip, discs(16))[rim].mean() > 0.9


def test_a_generous_mask_is_kept(clip: np.ndarray) -> None:
    assert not changed(clip, discs(22)).any()


def test_a_mask_is_taken_as_it_is_if_asked_for(clip: np.ndarray) -> None:
    assert not changed(clip, discs(16), grow=0).any()


def test_a_tight_mask_is_widened_by_no_more_than_a_user_says(clip: np.ndarray) -> None:
    assert not changed(clip, discs(16), grow=1, shadows=False)[~discs(19)].any()
    assert changed(clip, discs(16), shadows=False)[~discs(19)].any()


@pytest.mark.parametrize(
    ("grow", "settings", "goes"), [(4, [], True), (0, [], False), (4, ["mask_fit.on=false"], False)]
)
def test_growing_an_outline_does_not_bring_its_shadow_back(
    clip: np.ndarray, grow: int, settings: list[str], goes: bool
) -> None:
    shadow = np.roll(discs(12), 18, 1) & ~discs(16)
    given = np.where(shadow[..., None], clip // 2, clip)
    assert (changed(given, discs(16), grow=grow, settings=settings)[shadow & ~discs(23)].mean() > 0.8) == goes


@pytest.mark.slow
@pytest.mark.parametrize(("moves", "wider"), [(True, True), (False, False)])
def test_in_large_frames_a_mask_that_moves_is_widened_more(clip: np.ndarray, moves: bool, wider: bool) -> None:
    frames = [0, 1, 2] if moves else [0, 0, 0]
    masks, around = discs(16)[frames], ((0, 0), (280, 280), (260, 260))
    large = np.pad(clip[frames], (*around, (0, 0)), "edge")
    in_small = changed(clip[frames], masks, settings=["shadows.when=never"]).sum()
    in_large = changed(large, np.pad(masks, around), settings=["shadows.when=never"]).sum()
    assert (in_large > 1.5 * in_small > 0) == wider


def with_shadow(margin: int, gain: float = 0.6) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Frames of 360 lines in which a sharp disc has a shadow; its masks with a margin; the shadow well beside these."""
    around = (0, 0), (120, 120), (80, 80)
    disc, masks, clear = (np.pad(discs(radius), around) for radius in (24, 24 + margin, 31))
    shadow = np.roll(np.pad(discs(16), around), 28, 1)
    frames = pan(T, *disc.shape[1:], 1.0) * np.float32(0.4) + np.float32(0.5)
    frames[shadow] *= gain
    frames[disc] = 0.9, 0.1, 0.1
    return np.rint(frames * 255).astype(np.uint8), masks, shadow & ~clear


@pytest.mark.parametrize(("margin", "gain", "goes"), [(3, 0.6, True), (6, 0.6, False), (6, 0.3, True)])
@pytest.mark.slow
def test_a_shadow_goes_beside_a_narrow_margin_and_a_deep_one_beside_any(margin: int, gain: float, goes: bool) -> None:
    frames, masks, shadow = with_shadow(margin, gain)
    outside = changed(frames, masks)
    assert outside[shadow].mean() > 0.8 if goes else not outside.any()
    assert not outside[:, :170].any()  # the masks themselves are not widened


@pytest.mark.parametrize("inside", ["an object", "the ground", "paint", "noise"])
@pytest.mark.slow
def test_a_deep_shadow_in_which_a_rough_box_ends_goes_only_with_an_object(inside: str) -> None:
    count, height, width = 12, 200, 320
    frames = pan(count, height, width, 2.0) * np.float32(0.4) + np.float32(0.5)
    masks, shadow = np.zeros((2, count, height, width), bool)
    rows, columns = np.mgrid[:80, :80]
    diamond = abs(rows - 40) + abs(columns - 40) < 52
    for t in range(count):
        box = np.s_[t, 40:120, 60 + 6 * t : 140 + 6 * t]
        masks[box] = shadow[t, 110:130, 75 + 6 * t : 125 + 6 * t] = True
        frames[t][shadow[t]] *= 0.25
        if inside == "an object":
            frames[box][diamond] = texture(80, 80, seed=2)[diamond]
    if inside in ("paint", "noise"):
        frames[masks] = np.random.default_rng(0).random(frames.shape)[masks] * (inside == "noise")
    outside = changed(np.rint(frames * 255).astype(np.uint8), masks)
    assert outside[shadow & ~masks].mean() > 0.8 if inside == "an object" else not outside.any()


@pytest.mark.slow
def test_black_bars_change_nothing_about_the_shadow() -> None:
    frames, masks, shadow = with_shadow(2)
    bars = (0, 0), (0, 0), (80, 80)
    between = changed(np.pad(frames, (*bars, (0, 0))), np.pad(masks, bars))[..., 80:-80]
    assert (between != changed(frames, masks)).sum() < 0.2 * shadow.sum()


@pytest.mark.slow
@pytest.mark.parametrize(("quarters", "margin"), [(1, 3), (2, 6), (3, 6)])
def test_the_shadow_goes_in_a_clip_that_is_stored_turned(tmp_path: Path, quarters: int, margin: int) -> None:
    frames, masks, shadow = with_shadow(margin, 0.3)
    stored = np.ascontiguousarray(np.rot90(frames, -quarters, (1, 2)))
    with av.open(str(tmp_path / "phone.mov"), "w") as container:
        stream = container.add_stream("png", rate=25, width=stored.shape[2], height=stored.shape[1], pix_fmt="rgb24")
        assert isinstance(stream, av.VideoStream)
        stream.set_display_rotation(90 * quarters)
        for frame in stored:
            container.mux(stream.encode(av.VideoFrame.from_ndarray(frame, "rgb24")))
        container.mux(stream.encode())
    vidinpaint.inpaint(tmp_path / "phone.mov", masks, tmp_path / "upright", config="preview")
    result = np.stack([cv2.imread(str(path))[..., ::-1] for path in sorted((tmp_path / "upright").glob("*.png"))])
    assert np.array_equal((result != frames).any(-1)[shadow], changed(frames, masks)[shadow])
    assert (result[shadow] > 1.5 * frames[shadow]).mean() > 0.6


def test_no_ghost_stays_around_the_exact_mask_of_a_sharp_object() -> None:
    ground = np.rint(pan(T, H, W, 1.0) * 30 + 200)
    y, x = np.mgrid[: 4 * H, : 4 * W] / 4
    cover = np.stack([(np.hypot(x - 50 - 8 * t, y - 60) < 16).reshape(H, 4, W, 4).mean((1, 3)) for t in range(T)])
    given = np.rint(ground * (1 - cover[..., None])).astype(np.uint8)
    result = vidinpaint.inpaint(given, cover > 0.5, config="preview", shadows=False)
    assert np.abs(result - ground).max() < 30


def test_an_object_is_recognised_where_each_picture_is_shown_three_times(clip: np.ndarray) -> None:
    shadow = np.roll(discs(12), 18, 1) & ~discs(16)
    given, far = np.where(shadow[..., None], clip // 2, clip), shadow & ~discs(23)
    shown = np.arange(15) // 3
    assert changed(given[shown], discs(16)[shown], grow=4)[far[shown]].mean() > 0.8
