"""Floating marks: a half-transparent word moves over a small clip, and is to be found from one box."""

import cv2
import numpy as np
import pytest

from tests.detection.text.subtitles import background, blend, footage, text_layer
from vidinpaint.core.errors import MaskError
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import draw
from vidinpaint.detection.floating.changes import GREY, changes_of
from vidinpaint.detection.floating.edges import edges_of
from vidinpaint.detection.floating.find import find_floating
from vidinpaint.detection.floating.paths import along
from vidinpaint.detection.floating.pattern import Pattern
from vidinpaint.detection.floating.routes import routes
from vidinpaint.masks.sources.floating import Floating
from vidinpaint.masks.specs import parse_mask

BOX = Box(34, 40, 84, 28)  # around the word at (40, 60)


def with_word(ground: np.ndarray, places: list[tuple[int, int] | None]) -> tuple[np.ndarray, np.ndarray]:
    """The frames, and bool (T, H, W), the pixels of the word."""
    layers = [text_layer("SAMPLE" if place else "", *(place or (0, 0)), 1) for place in places]
    frames = [blend(frame[None], layer, lambda _: 0.6)[0] for frame, layer in zip(ground, layers)]
    return np.stack(frames), np.stack([alpha[..., 0] > 0.1 for _, alpha in layers])


def test_a_word_is_found_where_it_bounces_and_after_it_has_jumped() -> None:
    bouncing = [(40 + 3 * t, 80 - abs(20 - 2 * t)) for t in range(16)]
    frames, word = with_word(background(36, 1), [*bouncing, *[None] * 12, *((200 - 4 * t, 150) for t in range(8))])
    found = parse_mask("floating:34,40,84,28@0").source.detect(footage(frames))
    masks = draw(found, 0, *word.shape)
    assert len(found) == 2
    assert not (word & ~masks).any()
    assert masks[word.any((1, 2))].sum() < 3 * word.sum()
    assert not masks[21:23].any()


@pytest.mark.parametrize("frames", [1, 3])
def test_a_box_of_plain_scene_holds_nothing(frames: int) -> None:
    assert find_floating(footage(background(frames, 2)), 0, BOX) == []


@pytest.mark.parametrize("box", ["", "logo.png@0", "400,10,20,20@0", "10,10,20,20@5"])
def test_a_box_must_lie_in_the_clip(box: str) -> None:
    with pytest.raises(MaskError):
        Floating(box).detect(footage(background(2, 0)))


def test_an_edge_is_the_same_before_a_lighter_and_a_darker_ground_and_in_colour() -> None:
    def disc(ground: tuple[int, int, int]) -> np.ndarray:
        return edges_of(cv2.circle(np.full((40, 40, 3), ground, np.uint8), (20, 20), 9, (128, 128, 128), -1))

    assert np.abs(disc((20, 20, 20))).max() > 0.5
    assert np.abs(disc((20, 20, 20)) - disc((240, 240, 240))).max() < 0.05
    assert np.abs(disc((20, 20, 20)) - disc((250, 60, 150))).max() < 0.05


def test_the_shares_of_a_pattern_are_its_correlations_also_partly_outside() -> None:
    edges = np.random.default_rng(0).normal(size=(30, 41, 2)).astype(np.float32)
    part = edges[5:15, 20:34].copy()
    expected = cv2.matchTemplate(np.pad(edges, ((6, 6), (8, 8), (0, 0))), part, cv2.TM_CCORR)
    shares = Pattern(part, edges.shape[:2], (8, 6)).shares(edges)
    np.testing.assert_allclose(shares, expected / (np.square(part).sum() + 1), atol=1e-4)


def test_without_what_rests_only_the_mark_is_left() -> None:
    frames, word = with_word(background(12, 0), [(40, 20 + 14 * t) for t in range(12)])
    changed = (np.abs(changes_of(footage(frames)).rgb(0, 12).astype(int) - GREY) > 12).any(3)
    assert not (changed & ~word).any()
    assert changed[word].mean() > 0.7


def test_a_route_goes_on_through_faint_sightings_only_straight_ahead() -> None:
    def in_frame(t: int) -> np.ndarray:
        return np.array([(2 * t, 10, 1), (90, 90, 0.3)] if t < 6 else [(2 * t, 16, 0.5), (2 * t, 10, 0.4)], float)

    (route,) = routes({t: in_frame(t) for t in range(12)}, 3)
    assert [tuple(corner) for corner in route.values()] == [(2 * t, 10) for t in range(12)]


def test_a_mark_is_masked_in_its_gaps_and_until_it_has_left_the_frame() -> None:
    route = {t: np.array([250.0 + 4 * t, 50]) for t in (0, 1, 2, 6, 7, 8)}
    mark = along(route, Box(2, 3, 40, 10), np.ones((10, 40), bool), footage(background(30, 0)))
    assert mark.path == tuple((x, 53) for x in range(252, 320, 4))
