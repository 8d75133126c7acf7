"""Counts and paths in messages."""

from pathlib import PureWindowsPath

from vidinpaint.core.phrases import number_of, quoted


def test_only_one_is_singular() -> None:
    assert [number_of(count, "clip") for count in (0, 1, 2)] == ["0 clips", "1 clip", "2 clips"]


def test_a_path_of_windows_can_be_copied() -> None:
    assert quoted(PureWindowsPath("C:/Users/Jürgen/my clip.mp4")) == r"'C:\Users\Jürgen\my clip.mp4'"


def test_a_hostile_name_neither_breaks_the_line_nor_controls_the_terminal() -> None:
    assert quoted("a\n\x1b[2J.mp4") == r"'a\n\x1b[2J.mp4'"
