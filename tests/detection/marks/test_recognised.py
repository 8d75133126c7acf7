"""Marks by their looks."""

import cv2
import numpy as np
import pytest

from tests.detection.marks.test_find import HEIGHT, WIDTH, footage, panned, texture
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.recognised import recognised_marks as recognised
from vidinpaint.detection.marks.sampling import take_samples
from vidinpaint.detection.marks.view import view_of
from vidinpaint.detection.text.probability_map import Found

CORNER, ELSEWHERE = [(24, 19)], [(WIDTH // 3, 2 * HEIGHT // 3)]
MIDDLE = [(WIDTH // 2 + step, HEIGHT // 2) for step in (-24, 0, 24)]


def recognised_marks(clip: Footage, *lines: Found) -> list[Detection]:
    view = view_of(clip, 0, len(clip), Box(0, 0, WIDTH, HEIGHT))
    single, copies = recognised(clip, take_samples(clip), view, [], lambda _: list(lines))
    return single + copies


def rings(centres: list[tuple[int, int]]) -> np.ndarray:
    large = np.zeros((4 * HEIGHT, 4 * WIDTH), np.float32)
    for x, y in centres:
        cv2.circle(large, (4 * x, 4 * y), 30, 1, 16)
    return cv2.resize(large, (WIDTH, HEIGHT), interpolation=cv2.INTER_AREA)


def still_with(alpha: np.ndarray) -> Footage:
    picture = 0.6 * texture(HEIGHT, WIDTH) * (1 - alpha) + 255 * alpha
    return footage(np.repeat(picture.round().astype(np.uint8)[None], 16, axis=0))


def assert_covered(found: list[Detection], cover: np.ndarray) -> None:
    mask = draw(found, 0, 1, HEIGHT, WIDTH)[0]
    assert mask[cover > 0].mean() > 0.98
    assert mask.sum() < 2 * np.count_nonzero(cover)


@pytest.mark.parametrize("centres", [CORNER, MIDDLE])
def test_an_emblem_is_found_where_marks_are(centres: list[tuple[int, int]]) -> None:
    assert_covered(recognised_marks(still_with(0.5 * rings(centres))), rings(centres))


@pytest.mark.parametrize(("centres", "opacity"), [(ELSEWHERE, 0.5), (MIDDLE, 1), (CORNER, 0)])
def test_signs_and_titles_are_left_alone(centres: list[tuple[int, int]], opacity: float) -> None:
    assert not recognised_marks(still_with(opacity * rings(centres)))


def test_an_opaque_emblem_in_a_corner_is_a_mark_unless_the_frame_has_many() -> None:
    assert_covered(recognised_marks(still_with(rings(CORNER))), rings(CORNER))
    assert not recognised_marks(still_with(rings([*CORNER, *ELSEWHERE, (150, 40), (150, 90)])))


@pytest.mark.parametrize(("opacity", "count"), [(0.5, 1), (1, 0)])
def test_a_centred_line_tells_a_faint_word_from_what_is_beside_it(opacity: float, count: int) -> None:
    clip = still_with(
        opacity * rings([*MIDDLE, (WIDTH // 2 + 44, HEIGHT // 2 + 14), (WIDTH // 2 + 64, HEIGHT // 2 + 24)])
    )
    assert not recognised_marks(clip)
    found = recognised_marks(clip, Found(Box(WIDTH // 2 - 36, HEIGHT // 2 - 12, 72, 24), 0.99))
    assert len(found) == count
    if found:
        assert_covered(found, rings(MIDDLE))


def test_two_words_that_are_only_together_in_the_middle_are_one_mark() -> None:
    words = rings([(WIDTH // 2 + step, HEIGHT // 2 - step // 4) for step in (-58, -38, -18, 16, 36, 56)])
    assert_covered(recognised_marks(still_with(0.5 * words)), words)


@pytest.mark.parametrize(("left", "slope", "count"), [(18, 0, 1), (18, 2, 0), (40, 0, 0)])
def test_an_opaque_word_counts_at_the_edge_if_it_is_level(left: int, slope: int, count: int) -> None:
    word = rings([(left + 20 * k, HEIGHT // 3 + slope * k) for k in range(3)])
    assert len(recognised_marks(still_with(word))) == count


def test_the_lines_of_a_slide_are_no_marks() -> None:
    word = rings([(18 + 20 * k, HEIGHT // 3) for k in range(3)])
    assert not recognised_marks(still_with(word), Found(Box(70, 60, 80, 14), 0.99))
    assert not recognised_marks(footage(np.repeat((40 + 215 * word)[None], 16, axis=0)))


def test_over_a_picture_that_moves_an_emblem_is_found_anywhere() -> None:
    alpha = 0.5 * rings(ELSEWHERE)
    assert_covered(recognised_marks(footage(0.6 * panned() * (1 - alpha) + 255 * alpha)), rings(ELSEWHERE))


def test_light_that_flickers_is_no_motion() -> None:
    alpha, light = 0.5 * rings(ELSEWHERE), 1 + 0.1 * np.sin(np.arange(16))[:, None, None]
    assert not recognised_marks(footage(light * (0.6 * texture(HEIGHT, WIDTH) * (1 - alpha) + 255 * alpha)))


def test_a_mark_that_jumps_over_a_still_picture_is_found_and_timed() -> None:
    places = rings(ELSEWHERE), rings([(3 * WIDTH // 4, HEIGHT // 3)])
    alpha = 0.5 * np.repeat(places, (26, 22), axis=0)
    first, second = recognised_marks(footage(0.6 * texture(HEIGHT, WIDTH) * (1 - alpha) + 255 * alpha))
    assert (first.start, first.stop, second.start, second.stop) == (0, 26, 26, 48)
    assert_covered([first], places[0])


def test_a_sign_that_the_camera_turns_away_from_is_left_alone() -> None:
    alpha = 0.5 * rings(ELSEWHERE)
    picture = 0.6 * texture(HEIGHT, WIDTH) * (1 - alpha) + 255 * alpha
    assert not recognised_marks(footage(np.stack([np.roll(picture, 4 * max(0, t - 24), 1) for t in range(48)])))


@pytest.mark.parametrize(("step", "count"), [(0, 0), (7, 1)])
def test_what_lasts_for_one_shot_is_a_mark_only_if_the_picture_moves_in_that(step: int, count: int) -> None:
    alpha, pictures = 0.5 * rings(ELSEWHERE), np.stack([0.5 * texture(HEIGHT, WIDTH)] * 48)
    frames = np.stack([np.roll(picture, step * t, 1) for t, picture in enumerate(pictures)]) * (1 - alpha) + 255 * alpha
    frames[10:] = 220
    assert len(recognised_marks(footage(frames, ((0, 10), (10, 48))))) == count


def test_beside_a_known_logo_a_long_clip_is_searched_for_brief_marks(monkeypatch: pytest.MonkeyPatch) -> None:
    alpha = 0.5 * np.repeat([rings(ELSEWHERE), rings([])], (14, 34), axis=0)
    clip = footage(0.6 * texture(HEIGHT, WIDTH) * (1 - alpha) + 255 * alpha)
    logo = Detection("mark", 0, 48, Box(0, 0, 4, 4), np.ones((4, 4), bool), 1.0)
    monkeypatch.setattr("vidinpaint.detection.marks.recognised.LONG", 40)
    view = view_of(clip, 20, 48, Box(0, 0, WIDTH, HEIGHT))
    (brief,), _ = recognised(clip, take_samples(clip), view, [logo], lambda _: [])
    assert brief.frames() == (0, 14)
