"""Titles that move: they are followed and masked in every frame; text that moves with the scene is left alone."""

from collections.abc import Callable

import cv2
import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, left, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import draw
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.titles.following import followed
from vidinpaint.detection.text.titles.ways import AT_ONCE, LONGEST, ways_of
from vidinpaint.masks.sources.text import Text
from vidinpaint.numerics.affine import mapped, seen_through

Motion = Callable[[float], np.ndarray]
"""motion(time), 0 to 1: the map float64 (2, 3) of the title."""
FRAMES, SHOWN, FADE = 50, range(6, 44), 4
TITLE = text_layer("Summer in Lisbon", 76, 70, 2)
TWO_LINES = tuple(map(np.maximum, TITLE, text_layer("A film by Ida", 94, 94, 2)))
PLAIN = np.full((FRAMES, HEIGHT, WIDTH, 3), 90, np.uint8)


def moved(right: float = 0, down: float = 0, size: float = 1, turn: float = 0) -> np.ndarray:
    return cv2.getRotationMatrix2D((WIDTH / 2, 65), turn, size) + np.array([[0, 0, right], [0, 0, down]])


def drifts(time: float) -> np.ndarray:
    return moved(20 * time, 12 * time)


def zooms(time: float) -> np.ndarray:
    return moved(size=0.9 + 0.25 * time)


def eases_in(time: float) -> np.ndarray:
    return moved(down=25 * max(0, 1 - 1.6 * time) ** 3)


def opacity(frame: int) -> float:
    return float(np.clip(min(frame + 1 - SHOWN.start, SHOWN.stop - frame) / FADE, 0, 1))


def titled(ground: np.ndarray, motion: Motion, layer: tuple[np.ndarray, ...] = TITLE) -> tuple[np.ndarray, np.ndarray]:
    """The frames with a title that fades in and out, and bool (T, H, W), its pixels."""
    frames, text = [], []
    for frame, picture in enumerate(ground):
        colour, alpha = (cv2.warpAffine(part, motion(frame / FRAMES), (WIDTH, HEIGHT)) for part in layer)
        frames.append(blend(picture[None], (colour, opacity(frame) * alpha[..., None]), lambda _: 1)[0])
        text.append(opacity(frame) * alpha > 0.2)
    return np.stack(frames), np.stack(text)


def filmed(frames: np.ndarray, motion: Motion) -> np.ndarray:
    """By a camera that moves."""
    maps = (motion(frame / FRAMES) for frame in range(FRAMES))
    return np.stack([seen_through(one, picture, (HEIGHT, WIDTH)) for one, picture in zip(maps, frames)])


@pytest.mark.parametrize(
    ("motion", "speed", "layer"),
    [(drifts, 0, TITLE), (zooms, 2, TITLE), (eases_in, 2, TITLE), (drifts, None, TITLE), (drifts, 2, TWO_LINES)],
    ids=["drifts", "zooms", "eases in", "on a plain card", "two lines"],
)
def test_a_title_is_masked_in_every_frame(motion: Motion, speed: int | None, layer: tuple[np.ndarray, ...]) -> None:
    frames, text = titled(PLAIN if speed is None else background(FRAMES, speed), motion, layer)
    found = Text(size=WIDTH).detect(footage(frames))
    masks = draw(found, 0, *text.shape)
    assert left(text, found) < 0.05
    assert masks.sum() < 2.2 * text.sum()
    assert not masks[: SHOWN.start - 3].any()
    assert not masks[SHOWN.stop + 3 :].any()


@pytest.mark.slow
def test_text_that_comes_and_goes_on_a_screen_in_the_scene_is_masked_only_if_asked_for() -> None:
    frames, text = titled(background(FRAMES, 0), lambda _: moved())
    frames, text = filmed(frames, drifts), filmed(text, drifts)
    assert not Text(size=WIDTH).detect(footage(frames))
    assert left(text, Text(size=WIDTH, scene=True).detect(footage(frames))) < 0.05


def test_a_sign_on_a_plain_wall_is_left_alone() -> None:
    assert not Text(size=WIDTH).detect(footage(filmed(blend(PLAIN, TITLE, lambda _: 1), drifts)))


def test_a_title_may_be_a_quarter_of_the_picture() -> None:
    frames, text = titled(background(FRAMES, 2), lambda _: moved(size=3), text_layer("LISBON", 125, 72, 1))
    assert np.ptp(np.flatnonzero(text.any((0, 2)))) > 0.2 * HEIGHT
    assert left(text, Text(size=WIDTH).detect(footage(frames))) < 0.05


def test_a_line_is_followed_to_a_fraction_of_a_pixel_and_goes_on_evenly_where_it_has_faded() -> None:
    def motion(time: float) -> np.ndarray:
        return moved(30 * time - 15, size=0.9 + 0.2 * time, turn=4 * time - 2)

    frames, text = titled(background(FRAMES, 2), motion)
    box, ends = Box(70, 50, 180, 28), np.array([[80, 65], [240, 65]])
    course = followed(frames[..., 1], FRAMES // 2, box, text[FRAMES // 2][box.slices])
    errors = [np.abs(mapped(one, ends) - mapped(motion(t / FRAMES), ends)).max() for t, one in enumerate(course.maps)]
    assert SHOWN.start <= course.first <= SHOWN.start + FADE
    assert SHOWN.stop - FADE <= course.last < SHOWN.stop
    assert max(errors[SHOWN.start + FADE : SHOWN.stop - FADE]) < 0.5
    assert max(errors[SHOWN.start : SHOWN.stop]) < 1.5


def test_lines_above_one_another_have_ways_of_their_own_and_a_long_way_is_divided() -> None:
    clip = footage(np.broadcast_to(PLAIN[:1], (400, HEIGHT, WIDTH, 3)))
    tracks = [
        Track(Box(50, y, 150, 24), frame, frame, 0.99, frame - 10, frame + 10, (frame,))
        for frame in range(0, 390, 10)
        for y in ((40, 60) if frame % 20 else (60, 40))
    ]
    ways = ways_of(tracks, clip)
    assert [len({track.box for track in way.tracks}) for way in ways] == [1] * 4
    assert max(way.tracks[-1].last - way.tracks[0].first for way in ways) <= 25 * LONGEST


def test_of_many_lines_that_move_only_the_tallest_are_followed() -> None:
    tracks = [Track(Box(20, 20 * line, 150, 10 + line), 0, 20, 0.99, -1, 30, (0, 10, 20)) for line in range(8)]
    assert [way.tracks for way in ways_of(tracks, footage(PLAIN))] == [[track] for track in tracks[::-1][:AT_ONCE]]


@pytest.mark.parametrize("pans", [False, True])
def test_letters_on_a_plain_banner_are_told_from_a_title_by_the_rest_of_the_frame(pans: bool) -> None:
    ground = background(FRAMES, int(pans))
    ground[:, 20:110] = 90
    frames, _ = titled(ground, lambda time: moved(25 - FRAMES * time))
    assert bool(Text(size=WIDTH).detect(footage(frames))) != pans
