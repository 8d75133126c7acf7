"""Masks that search the clip: searched once, in their part of the clip, and found again from the stored plan."""

import json
from dataclasses import dataclass
from fractions import Fraction
from pathlib import Path
from typing import ClassVar

import numpy as np
import pytest

import vidinpaint
from tests.video.clips import write
from tests.video.test_file_reader import CLIPS
from vidinpaint.core.errors import MaskError
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, Detections, draw
from vidinpaint.detection.footage import Footage
from vidinpaint.execution.detect import search
from vidinpaint.execution.jobs.plan_file import known_values, read_values
from vidinpaint.masks.masks import open_masks
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.video import kept_frames
from vidinpaint.video.arrays.reader import ArrayReader
from vidinpaint.video.files import short_clip
from vidinpaint.video.files.decoder import Decoder
from vidinpaint.video.footage import open_footage


@dataclass(frozen=True)
class White(DetectingSource):
    """Finds what is white in each frame."""

    searched: ClassVar[list[int]] = []

    def detect(self, footage: Footage) -> list[Detection]:
        self.searched.append(len(footage))
        found = []
        for t in range(len(footage)):
            white = footage.grey(t, t + 1)[0] > 250
            np.testing.assert_array_equal(white, (footage.rgb(t, t + 1)[0] > 250).all(-1))
            if white.any():
                rows, columns = np.nonzero(white)
                box = Box(int(columns.min()), int(rows.min()), int(np.ptp(columns)) + 1, int(np.ptp(rows)) + 1)
                found.append(Detection("mark", t, t + 1, box, white[box.slices], 1.0))
        return found


@pytest.fixture
def frames() -> np.ndarray:
    frames = np.random.default_rng(1).integers(0, 200, (8, 40, 56, 3), np.uint8)
    frames[2:6, 10:14, 20:30] = 255
    return frames


def test_only_what_is_found_is_inpainted(frames: np.ndarray) -> None:
    White.searched.clear()
    clean = vidinpaint.inpaint(frames, MaskSpec(White()))
    changed = (clean != frames).any(-1)
    assert changed[2:6, 10:14, 20:30].all()
    changed[2:6, 10:14, 20:30] = False
    assert not changed.any()
    assert White.searched == [8]


def test_a_time_range_limits_the_search(frames: np.ndarray) -> None:
    White.searched.clear()
    clean = vidinpaint.inpaint(frames, MaskSpec(White(), Fraction(4, 25), Fraction(7, 25)), rate=25)
    assert (clean != frames).any((1, 2, 3)).tolist() == [False] * 4 + [True] * 2 + [False] * 2
    assert White.searched == [3]


def test_nothing_found_changes_nothing(frames: np.ndarray) -> None:
    dark = frames // 2
    np.testing.assert_array_equal(vidinpaint.inpaint(dark, MaskSpec(White())), dark)


def test_the_plan_keeps_what_was_found() -> None:
    one = Detection("text", 1, 3, Box(2, 3, 2, 2), np.eye(2, dtype=bool), 0.5, "a")
    written = json.loads(json.dumps(known_values({"detections": Detections((None, (one,), ()))})))
    none, (read,), empty = read_values(written)["detections"].of_mask
    assert (none, empty) == (None, ())
    assert (read.start, read.stop, read.box, read.text) == (1, 3, one.box, "a")
    np.testing.assert_array_equal(read.mask, one.mask)


def test_without_a_search_it_is_refused() -> None:
    with pytest.raises(MaskError, match="vidinpaint detect"):
        open_masks([MaskSpec(White())], 16, 8, np.arange(4), Fraction(1, 25))


def test_a_part_of_the_footage_counts_from_its_first_frame(frames: np.ndarray) -> None:
    reader = ArrayReader(frames, None, None, Fraction(25))
    whole = open_footage(reader, np.arange(8), ((0, 3), (3, 8)))
    part = whole.cut(2, 6)
    assert (len(part), part.shots) == (4, ((0, 1), (1, 4)))
    assert part.times == tuple(Fraction(t, 25) for t in range(4))
    np.testing.assert_array_equal(part.rgb(1, 3), frames[3:5])
    np.testing.assert_array_equal(part.grey(0, 4), whole.grey(2, 6))


@dataclass(frozen=True)
class Thorough(DetectingSource):
    """Looks at the first and the last frame three times, and finds nothing."""

    def detect(self, footage: Footage) -> list[Detection]:
        for t in (0, len(footage) - 1) * 3:
            footage.grey(t, t + 1)
        return []


@pytest.mark.parametrize(("free", "passes"), [(10**9, 1), (0, 1), (1000, 3)])
def test_frames_that_fit_into_memory_are_decoded_once_for_a_search(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, free: int, passes: int
) -> None:
    seeks, seek = [], Decoder.from_before
    monkeypatch.setattr(Decoder, "from_before", lambda self, pts: seeks.append(pts) or seek(self, pts))
    monkeypatch.setattr(short_clip, "MAX_FRAMES", 0)
    monkeypatch.setattr(kept_frames, "free_memory", lambda: free)
    write(tmp_path / "plain.mp4", CLIPS["plain.mp4"])
    search(tmp_path / "plain.mp4", None, [MaskSpec(Thorough())], None, None, Fraction(25), False, False, None)
    assert seeks.count(0) == passes


def test_what_stays_takes_the_memory_of_one_frame() -> None:
    logo = Detection("mark", 0, 8, Box(2, 3, 4, 5), np.ones((5, 4), bool), 1.0)
    line = Detection("text", 2, 6, Box(20, 30, 9, 4), np.ones((4, 9), bool), 1.0)
    specs = [MaskSpec(White()), MaskSpec(White())]
    masks = open_masks(specs, 56, 40, np.arange(8), Fraction(1, 25), detections=Detections(((logo,), (line,))))
    for start, stop, is_still in (0, 2, True), (2, 6, True), (1, 4, False), (0, 8, False):
        np.testing.assert_array_equal(read := masks.read(start, stop), draw([logo, line], start, stop, 40, 56))
        assert np.shares_memory(read[0], read[1]) == is_still
