"""Text that changes leaves nothing behind, whether a box was drawn around it or it was found."""

from fractions import Fraction

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from vidinpaint.core.orientation import Turn
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.changing import Reading, TextInMask, changing_digits, in_reading_order, words_change
from vidinpaint.detection.text.changing_mark import changing_pixels
from vidinpaint.detection.text.clocks import with_whole_clock
from vidinpaint.marks.estimated_mark import estimate_mark

T, H, W = 20, 128, 320
AROUND = Box(50, 70, 200, 40)
CLOCK = [f"12:45:0{t // 3}" for t in range(T)]
SUBTITLES = ["Where to now?"] * 16 + ["Back to the car"] * 4
NAME = ["Channel 24"] * T


def _written(lines: list[str]) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Frames uint8 (T, H, W, 3) with a line of white text each, the same without it, and its pixels, bool (T, H, W)."""
    clean, cover = np.rint(255 * (0.15 + 0.3 * pan(T, H, W, 3.0, 1.0))), np.zeros((T, H, W, 3), np.uint8)
    for page, line in zip(cover, lines):
        cv2.putText(page, line, (AROUND.x + 8, AROUND.y + 27), (255, 255, 255), cv2.FontFace("sans"), 20, 600)
    return np.rint(clean + cover / 255 * (255 - clean)).astype(np.uint8), clean, cover[..., 0] > 64


def _left(result: np.ndarray, clean: np.ndarray) -> int:
    """Pixels that are much brighter than the picture."""
    return int(np.count_nonzero((result - clean).min(-1) > 70))


@pytest.mark.parametrize("lines", [CLOCK, pytest.param(SUBTITLES, marks=pytest.mark.slow)], ids=["clock", "subtitles"])
def test_nothing_is_left_of_text_that_changes_in_a_box(lines: list[str]) -> None:
    frames, clean, _ = _written(lines)
    box = f"{AROUND.x},{AROUND.y},{AROUND.width},{AROUND.height}"
    assert _left(vidinpaint.inpaint(frames, box, pipeline="watermark_removal"), clean) == 0


@pytest.mark.slow
def test_nothing_is_left_of_a_clock_that_is_found() -> None:
    frames, clean, _ = _written(CLOCK)
    assert _left(vidinpaint.inpaint(frames, "text:scene=true", pipeline="watermark_removal"), clean) == 0


@pytest.mark.parametrize(("lines", "turn"), [(NAME, Turn()), (CLOCK, Turn()), (CLOCK, Turn(1))])
@pytest.mark.slow
def test_only_digits_that_change_are_added_to_a_mark(lines: list[str], turn: Turn) -> None:
    frames, _, letters = _written(lines)
    box, stored = np.zeros((H, W), bool), turn.inverse()
    box[AROUND.slices] = True
    pictures, box = np.ascontiguousarray(stored(frames, rows=1)) / np.float32(255), np.ascontiguousarray(stored(box))
    found = estimate_mark(lambda numbers: pictures[list(numbers)], box, ((0, T),), T)
    changing, varying = turn(changing_pixels(found, box, turn)), letters.any(0) & ~letters.all(0)
    assert changing[varying].all()
    assert changing.sum() <= 6 * varying.sum()


@pytest.mark.parametrize("lines", [NAME, CLOCK], ids=["name", "clock"])
def test_a_mark_that_was_found_grows_only_by_digits_that_change(lines: list[str]) -> None:
    frames, _, letters = _written(lines)
    times = tuple(Fraction(t, 25) for t in range(T))
    footage = Footage(H, W, times, ((0, T),), lambda a, b: frames[a:b], lambda a, b: frames[a:b, ..., 1])
    found = Detection("mark", 0, T, *trimmed(Box(0, 0, W, H), letters.all(0)), 0.9)
    whole = with_whole_clock(found, footage)
    assert (whole is found) == (lines is NAME)
    assert draw([whole], 0, T, H, W)[letters].all()


def _readings(*texts: str) -> list[Reading]:
    return [[(character, 10 * place) for place, character in enumerate(text)] for text in texts]


def test_letters_that_were_misread_or_hidden_are_no_change() -> None:
    readings = _readings("clideocom", "ehdeocom", "clideodom", "deocom", "cl1deoc0m")
    assert not words_change(readings)
    assert not changing_digits(readings)
    assert words_change(_readings("itislate", "notyetwait"))
    assert changing_digits(_readings("home10away", "home11away")) == [50]


def test_a_strip_that_is_too_thin_for_the_detector_has_no_text() -> None:
    assert TextInMask([np.zeros((2, 4000, 3), np.uint8)], np.ones((2, 4000), bool), 0.5).lines == [[]]


@pytest.mark.parametrize("off", [-2, 2])
def test_lines_are_read_in_one_order_though_their_boxes_tremble(off: int) -> None:
    lines = [Box(10, 10, 60, 18), Box(90, 10 + off, 40, 18), Box(10 + off, 26, 60, 18)]
    assert in_reading_order(lines[::-1]) == lines
