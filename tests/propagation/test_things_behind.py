"""Somebody walks behind a removed object: what it hides of her comes from other frames, along her own motion."""

from dataclasses import replace

import numpy as np
import pytest

from tests.scenes import reading, texture
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.propagation.followed_things import FollowedThing, _is_certain
from vidinpaint.propagation.things_behind import show_things_behind

T, HEIGHT, WIDTH = 40, 120, 200
WALKER = (slice(30, 90), 24)  # rows, and columns of width
SPEED = 3


@pytest.fixture
def scene() -> tuple[np.ndarray, np.ndarray, np.ndarray, np.ndarray]:
    """The ground, the frames with somebody who walks, where she is, and the masks of a box that stands before her."""
    ground = texture(HEIGHT, WIDTH)
    frames, walker = np.repeat(ground[None], T, 0), np.zeros((T, HEIGHT, WIDTH), bool)
    rows, width = WALKER
    clothes = texture(rows.stop - rows.start, width, seed=1)
    for t in range(T):
        columns = slice(20 + SPEED * t, 20 + SPEED * t + width)
        frames[t, rows, columns], walker[t, rows, columns] = clothes, True
    masks = np.zeros_like(walker)
    masks[:, 60:110, 80:110] = True
    return ground, frames, walker, masks


def completed(scene: tuple[np.ndarray, ...], passing: bool = True) -> tuple[np.ndarray, np.ndarray]:
    ground, frames, walker, masks = scene
    pixels = np.where(masks[..., None], np.float32(np.nan), frames)  # what is masked must not be read
    flow = replace(FlowPair.zero(T, HEIGHT, WIDTH), background=True, passing=walker & ~masks if passing else None)
    result = np.repeat(ground[None], T, 0)
    shown = show_things_behind(reading(pixels), masks, flow, result, slice(0, T))
    return result, shown


def test_hidden_parts_are_shown(scene: tuple[np.ndarray, ...]) -> None:
    """Her edge may be a pixel or two off."""
    ground, frames, walker, masks = scene
    result, shown = completed(scene)
    hidden = walker & masks
    assert (shown & hidden).sum() > 0.95 * hidden.sum()
    assert np.abs(result - frames)[masks].sum() < 0.2 * np.abs(ground - frames)[masks].sum()


def test_only_masked_pixels_change(scene: tuple[np.ndarray, ...]) -> None:
    ground, _, _, masks = scene
    result, shown = completed(scene)
    assert not (result != ground)[~masks].any()
    assert not (shown & ~masks).any()


def test_nothing_changes_where_nothing_passes(scene: tuple[np.ndarray, ...]) -> None:
    ground, _, _, masks = scene
    result, shown = completed(scene, passing=False)
    assert not shown.any()
    assert np.array_equal(result[masks], np.repeat(ground[None], T, 0)[masks])


def test_what_looks_like_the_background_is_not_painted_over_it(scene: tuple[np.ndarray, ...]) -> None:
    """As a plain road, which seems to move with the car on it."""
    ground, frames, walker, masks = scene
    flow = replace(FlowPair.zero(T, HEIGHT, WIDTH), background=True, passing=walker & ~masks)
    background = np.where(masks[..., None], ground, frames)
    assert not show_things_behind(reading(frames), masks, flow, background, slice(0, T)).any()


def test_ground_that_seems_to_leap_once_is_no_thing() -> None:
    steadily, leaping = np.arange(T) * SPEED, np.clip(np.arange(T) - (T - 5), 0, None) * 30
    things = [FollowedThing(Box(0, 0, 60, 60), 0, np.c_[x, 0 * x], np.zeros((T, 2))) for x in (steadily, leaping)]
    assert [_is_certain(thing) for thing in things] == [True, False]
