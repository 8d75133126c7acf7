"""Lines of text followed from one sampled frame to the next."""

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.comparisons import Comparisons
from vidinpaint.detection.text.linking import Linker
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track

PICTURE = np.random.default_rng(0).integers(0, 256, (100, 300, 3)).astype(np.uint8)


def test_a_subtitle_over_a_logo_is_a_line_of_its_own() -> None:
    logo, subtitle = Box(20, 40, 30, 10), Box(10, 32, 200, 26)
    linker = Linker(Comparisons(lambda _: PICTURE))
    linker.add(0, [Found(logo, 0.9)])
    linker.add(10, [Found(subtitle, 0.9)])
    assert [track.box for track in linker.finish(20)] == [logo, subtitle]


def test_the_words_of_a_line_that_are_found_one_by_one_are_joined() -> None:
    word, line = Box(20, 40, 60, 20), Box(20, 38, 200, 24)
    linker = Linker(Comparisons(lambda _: PICTURE))
    linker.add(0, [Found(word, 0.9)])
    linker.add(10, [Found(line, 0.9)])
    assert [track.box for track in linker.finish(20)] == [line]


def test_a_word_is_not_taken_for_a_part_of_the_next_one_that_looks_like_it() -> None:
    short, long = Box(100, 40, 40, 20), Box(70, 40, 100, 20)
    following = PICTURE[:, ::-1].copy()
    following[short.slices] = PICTURE[short.slices]
    linker = Linker(Comparisons(lambda frame: following if frame else PICTURE))
    linker.add(0, [Found(short, 0.9)])
    linker.add(10, [Found(long, 0.9)])
    assert [track.box for track in linker.finish(20)] == [short, long]


def test_lines_that_were_taken_for_one_are_told_apart_by_its_time() -> None:
    track = Track(Box(20, 40, 60, 20), 0, 50, 0.9, -1, 60, (0, 20, 30, 50))
    before, behind = track.beside(14, 38)
    assert (before.first, before.last, before.before) == (0, 0, 14)
    assert (behind.first, behind.last, behind.after) == (50, 50, 37)
    assert track.beside(0, 60) == []
    assert track.beside(8, 14) == []  # no sampled frame shows what was timed: to look again would never end


def test_linking_again_reads_only_the_frames_around_a_new_word() -> None:
    read: list[int] = []

    def picture(frame: int) -> np.ndarray:
        read.append(frame)
        return np.roll(PICTURE, frame, 1)

    comparisons, line, word = Comparisons(picture), Found(Box(20, 70, 200, 20), 0.9), Found(Box(90, 20, 40, 20), 0.9)
    for more in ([], [word]):
        read.clear()
        linker = Linker(comparisons)
        for frame in range(0, 200, 10):
            linker.add(frame, [line, *more] if frame == 50 else [line])
    assert read == [50, 60]
