"""A source that shows the background where a thing has come is not used, or the thing's colour would spread as glow."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np

from tests.propagation.test_propagate import uniform_flow
from tests.scenes import box_masks
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Window
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.propagate import LENIENT, propagate, propagate_once
from vidinpaint.stages.propagate import Propagate

H, W = 80, 140
MASKS = box_masks(2, H, W, (30, 20, 90, 40)) & np.array([False, True])[:, None, None]


def doubtful(frames: int) -> FlowPair:
    flow = uniform_flow(frames, H, W, 0.0)
    return replace(flow, forward_error=flow.forward_error + 2, backward_error=flow.backward_error + 2)


FLOW = doubtful(2)


def with_thing(brighter: float, ground: np.ndarray | float = 0.2) -> np.ndarray:
    """Two frames; in the second, a thing has reached the left side of the mask, and the flow knows nothing of it."""
    pixels = np.full((2, H, W, 3), ground, np.float32)
    pixels[1, 30:50, :30] += brighter
    pixels[MASKS] = 0
    return pixels


def test_what_would_glow_stays_unknown_and_the_rest_has_its_own_colour() -> None:
    glowing, pixels, unknown = with_thing(0.6), with_thing(0.6), MASKS.copy()
    propagate_once(glowing, MASKS.copy(), FLOW, LENIENT)
    assert glowing[1, 40, 36].min() > 0.4
    propagate(pixels, unknown, FLOW)
    assert unknown[1, 30:50, 30:40].all()
    assert not unknown[1, :, 80:].any()
    assert np.abs(pixels[MASKS & ~unknown] - 0.2).max() < 0.01


def test_texture_is_kept_where_a_plain_place_is_not() -> None:
    gravel = np.random.default_rng(0).uniform(0, 0.7, (H, W, 1))
    plain, textured = MASKS.copy(), MASKS.copy()
    propagate(with_thing(0.15), plain, FLOW)
    propagate(with_thing(0.15, gravel), textured, FLOW)
    assert plain.any()
    assert not textured.any()


def test_the_remains_of_an_object_do_not_drive_out_the_background() -> None:
    unknown = MASKS.copy()
    propagate(with_thing(0.6), unknown, replace(FLOW, background=True))
    assert not unknown.any()


def test_what_both_directions_of_time_show_is_kept() -> None:
    unknown = MASKS[[0, 1, 0]]
    propagate(with_thing(0.6)[[0, 1, 0]], unknown, doubtful(3))
    assert not unknown.any()


def test_what_consistent_flow_has_found_is_kept() -> None:
    unknown = MASKS.copy()
    propagate(with_thing(0.6), unknown, uniform_flow(2, H, W, 0.0))
    assert not unknown.any()


def test_other_light_all_around_is_no_misfit() -> None:
    pixels, unknown = with_thing(0.0), MASKS.copy()
    pixels[1] += 0.2
    propagate(pixels, unknown, FLOW)
    assert not unknown.any()


def test_what_would_glow_under_a_subtitle_is_dropped_too() -> None:
    shown = [0, *[1] * 11]  # it stays in its place, unlike the mask of an object
    pixels, moving = with_thing(0.6)[shown], MASKS[shown]
    clip, window = SimpleNamespace(height=720, format=SimpleNamespace(chroma_x=0)), Window(0, 0, 0, 12, 0, 12)
    canvas = Canvas(pixels, moving * np.uint8(Source.UNFILLED))
    result = Propagate()(clip, canvas, moving, doubtful(12), window, Levels.none(12))  # type: ignore[arg-type]
    assert result.thin is not None
    assert result.unfilled[1, 30:50, 30:40].all()
    assert not result.unfilled[1, :, 80:].any()
