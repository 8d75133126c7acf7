"""Masks that end inside an object are widened; others, and those that a user widens, stay as they are."""

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan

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


@pytest.mark.parametrize(("moves", "wider"), [(True, True), (False, False)])
def test_in_large_frames_a_mask_that_moves_is_widened_more(clip: np.ndarray, moves: bool, wider: bool) -> None:
    frames = [0, 1, 2] if moves else [0, 0, 0]
    masks, around = discs(16)[frames], ((0, 0), (280, 280), (260, 260))
    large = np.pad(clip[frames], (*around, (0, 0)), "edge")
    in_small = changed(clip[frames], masks, settings=["shadows.when=never"]).sum()
    in_large = changed(large, np.pad(masks, around), settings=["shadows.when=never"]).sum()
    assert (in_large > 1.5 * in_small > 0) == wider
