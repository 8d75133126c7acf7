"""A short clip is decoded by its scan alone, and gives the same frames as decoding again does."""

from fractions import Fraction
from pathlib import Path

import numpy as np
import pytest

from tests.video.clips import write
from tests.video.test_file_reader import CLIPS, assert_same_planes
from vidinpaint.video.files import short_clip
from vidinpaint.video.files.reader import FileReader
from vidinpaint.video.files.short_clip import ShortClip


def kept(reader: FileReader) -> np.ndarray:
    return np.array([frame.pts for frame in reader.scan(keep=True)], np.int64)


def decodes(reader: FileReader, pts: np.ndarray) -> bool:
    """Whether a second reader has to decode a frame."""
    with reader.reopen() as other:
        other.read(pts, 5, 6)
        return other._frames is not None


@pytest.mark.parametrize("start", [None, Fraction(1, 2)])
def test_all_readers_get_its_frames_until_the_last_is_forgotten(tmp_path: Path, start: Fraction | None) -> None:
    write(path := tmp_path / "open.mp4", CLIPS["open.mp4"])
    with FileReader(path, start) as reader, FileReader(path, start) as fresh:
        pts = kept(reader)
        clip = reader.read(pts, 7, 31)
        assert clip.first == 7
        assert_same_planes(clip, fresh.read(pts, 7, 31))
        reader.forget_before(len(pts) - 1)
        assert not decodes(reader, pts)
        reader.forget_before(len(pts))
        assert decodes(reader, pts)


@pytest.mark.parametrize("limit", ["MAX_FRAMES", "MAX_BYTES"])
def test_a_long_or_large_one_is_not_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, limit: str) -> None:
    monkeypatch.setattr(short_clip, limit, 59)
    write(tmp_path / "plain.mp4", CLIPS["plain.mp4"])
    with FileReader(tmp_path / "plain.mp4") as reader:
        assert decodes(reader, kept(reader))


@pytest.mark.parametrize(("count", "is_sound", "is_kept"), [(3, True, True), (3, False, False), (2, True, False)])
def test_neither_is_a_damaged_one_or_one_with_more_frames_than_packets(
    count: int, is_sound: bool, is_kept: bool
) -> None:
    clip, pts = ShortClip(), np.arange(3)
    for number in range(3):
        clip.add(number, [np.zeros((2, 2), np.uint8)], count)
    clip.finish(pts, is_sound)
    assert (clip.planes(pts) is not None) == is_kept
    assert clip.planes(pts + 1) is None
