"""Smart rendering: only groups of pictures with masks are encoded again, and every other packet is copied."""

from contextlib import closing
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
import numpy as np
import pytest

import vidinpaint
from tests.video.clips import Recipe, packets_of, times_of, write
from vidinpaint.core.errors import SettingError
from vidinpaint.core.report import Report
from vidinpaint.execution.jobs.clip_session import ClipSession
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.runners.serial import run_serial

FRAMES, GROUP = 60, 10
MASK, TOUCHED = "20,16,24,20@0.84-1.0", slice(20, 30)  # the frames 21 to 24
COPIED = "50 of 60 frames were copied as they are"
SETTINGS = {"plan": {"length": 4, "context": 1}, "inpaint": {"method": "telea"}}
X264 = {"crf": "20", "preset": "veryfast", "g": str(GROUP), "sc_threshold": "0"}

X265 = {"codec": "libx265", "x264": {"x265-params": "log-level=none:open-gop=0"}}


def clip(path: Path, step: int = 512, first: int = 0, x264: dict[str, str] | None = None, **changes: Any) -> Path:
    pts = tuple(range(first, first + FRAMES * step, step))
    write(path, Recipe(**{"pts": pts, "size": (64, 96), "options": X264 | (x264 or {}), "audio": ("eng",), **changes}))
    return path


def inpaint(source: Path, output: Path, **options: Any) -> Report:
    options = {"mask": MASK, "pipeline": "inpaint_each_frame", "settings": SETTINGS, "runner": "serial"} | options
    return vidinpaint.inpaint(source, output=output, **options)


def decoded(path: Path) -> list[np.ndarray]:
    """All frames as FFmpeg decodes them from the start."""
    with av.open(str(path)) as container:
        return [frame.to_ndarray() for frame in container.decode(video=0)]


def check_shown(source: Path, output: Path) -> None:
    """Frames outside of the touched group are exactly as before, and those in it nearly so where no mask is."""
    before, after = decoded(source), decoded(output)
    changed = [number for number, pair in enumerate(zip(before, after, strict=True)) if not np.array_equal(*pair)]
    assert changed == [*range(FRAMES)[TOUCHED]]
    for number in changed:
        difference = np.abs(before[number].astype(int) - after[number])
        assert np.median(difference) <= 3 * before[number].itemsize ** 2  # of 256 levels, or of 1024 in two bytes


@pytest.mark.parametrize(
    ("suffix", "changes", "mask"),
    [
        (".mp4", {}, MASK),
        (".mkv", {"base": Fraction(1, 1000), "step": 40}, MASK),
        (".mov", {"x264": {"bf": "0"}}, MASK),
        (".mp4", {"x264": {"bf": "1", "profile": "main"}}, MASK),
        (".mp4", {"x264": {"profile": "baseline"}}, MASK),
        (".mp4", {"format": "yuv420p10le"}, MASK),
        (".mp4", {"format": "yuv444p", "x264": {"profile": "high444"}}, MASK),
        (".mp4", {"rotation": 90, "colour": (2, 1, 1, 1)}, "16,20,20,24@0.84-1.0"),
        (".mp4", {"first": 5120}, "20,16,24,20@1.24-1.4"),
        (".mp4", X265, MASK),
        (".mkv", X265 | {"format": "yuv420p10le", "base": Fraction(1, 1000), "step": 40}, MASK),
        (".mov", X265 | {"x264": {"x265-params": "log-level=none:bframes=0"}}, MASK),
    ],
    ids=["B-frames", "matroska", "no B-frames", "one B-frame", "baseline", "10 bits", "4:4:4", "turned, full range",
         "picture after sound", "HEVC", "HEVC, 10 bits", "HEVC, CRA"],
)  # fmt: skip
def test_other_groups_are_copied(tmp_path: Path, suffix: str, changes: dict[str, Any], mask: str) -> None:
    source, output = clip(tmp_path / f"in{suffix}", **changes), tmp_path / f"out{suffix}"
    report = inpaint(source, output, mask=mask, render="smart")
    assert report.notes[-1] == COPIED
    (old,), (new,) = packets_of(source, "video"), packets_of(output, "video")
    assert [*old[: TOUCHED.start], *old[TOUCHED.stop :]] == [*new[: TOUCHED.start], *new[TOUCHED.stop :]]
    assert packets_of(source, "audio") == packets_of(output, "audio")
    assert times_of(output) == times_of(source)
    check_shown(source, output)
    assert sorted(path.name for path in tmp_path.iterdir()) == sorted([source.name, output.name])


def test_a_transport_stream_becomes_a_file_of_another_kind(tmp_path: Path) -> None:
    source, output = clip(tmp_path / "in.ts", base=Fraction(1, 90000), step=3600, audio=()), tmp_path / "out.mkv"
    assert COPIED in inpaint(source, output, render="smart").notes
    check_shown(source, output)


@pytest.mark.slow
def test_hevc_keeps_the_tag_of_apples_players(tmp_path: Path) -> None:
    matroska, source, output = clip(tmp_path / "in.mkv", **X265), tmp_path / "in.mp4", tmp_path / "out.mp4"
    inpaint(matroska, source, mask="20,16,24,20@2.3-")
    assert COPIED in inpaint(source, output, render="smart").notes
    for path in (source, output):
        with av.open(str(path)) as container:
            assert container.streams.video[0].codec_context.codec_tag == "hvc1"


@pytest.mark.parametrize("mask", [MASK, "20,16,24,20@0-0.1"])
def test_frames_that_an_edit_list_hides_stay_hidden(tmp_path: Path, mask: str) -> None:
    source, output = clip(tmp_path / "in.mp4", first=-1024), tmp_path / "out.mp4"
    assert inpaint(source, output, mask=mask, render="smart").frames == FRAMES - 2
    before, after = decoded(source), decoded(output)
    assert times_of(source) == times_of(output)
    first = 0 if mask != MASK else 18
    same = [np.array_equal(one, other) for one, other in zip(before, after, strict=True)]
    assert [number for number in range(FRAMES - 2) if not same[number]] == [*range(first, 8 if first == 0 else 28)]


def test_uneven_times_are_kept(tmp_path: Path) -> None:
    steps = np.random.default_rng(2).integers(200, 900, FRAMES)
    pts = tuple(np.cumsum(steps - steps[0] * (np.arange(FRAMES) == 0)).tolist())
    begin, end = (float(pts[number] * Fraction(1, 12800)) for number in (21, 25))
    source, output = tmp_path / "in.mp4", tmp_path / "out.mp4"
    write(source, Recipe(pts=pts, size=(64, 96), options=X264))
    inpaint(source, output, mask=f"20,16,24,20@{begin}-{end}", render="smart")
    check_shown(source, output)
    assert times_of(output) == times_of(source)


@pytest.mark.parametrize(
    "codec", [{"x264": {"x264-params": "open-gop=1"}}, X265 | {"x264": {"x265-params": "open-gop=1"}}]
)
def test_open_groups_are_encoded_together(tmp_path: Path, codec: dict[str, Any]) -> None:
    """In them, frames in front of a key frame are decoded with it and with the group before."""
    source, output = clip(tmp_path / "in.mp4", **codec), tmp_path / "out.mp4"
    (note,) = inpaint(source, output).notes
    assert "the clip has open groups" in note
    assert len(decoded(output)) == FRAMES


@pytest.mark.parametrize(
    ("options", "changes", "obstacle", "is_said"),
    [
        ({"codec": "ffv1"}, {}, "the clip is h264, the output ffv1", True),
        ({"codec": "h264"}, X265, "the clip is hevc, the output h264", True),
        ({}, X265 | {"size": (48, 64)}, "the encoder takes no 64 x 48", True),
        ({}, {"codec": "mpeg4", "options": {}}, "the clip is mpeg4", True),
        ({}, {"first": -1024}, "the clip hides what was cut off", True),
        ({"start": 0.2}, {}, "a part of one", False),
    ],
)
def test_what_cannot_be_copied_is_encoded(
    tmp_path: Path, options: dict[str, Any], changes: dict[str, Any], obstacle: str, is_said: bool
) -> None:
    """The report says why, unless it is what the user asked for."""
    source, output = clip(tmp_path / "in.mp4", **changes), tmp_path / "out.mkv"
    assert any(obstacle in note for note in inpaint(source, output, **options).notes) == is_said
    with pytest.raises(SettingError, match=f"found {obstacle}.*--render auto"):
        inpaint(source, output, render="smart", overwrite=True, **options)


@pytest.mark.slow
def test_a_quality_that_is_asked_for_holds_for_the_whole_clip(tmp_path: Path) -> None:
    source = clip(tmp_path / "in.mp4")
    assert COPIED in inpaint(source, tmp_path / "default.mp4", config="best").notes
    assert COPIED in inpaint(source, tmp_path / "smart.mp4", crf=30, render="smart").notes
    for number, options in enumerate(({"crf": 16}, {"render": "full"}, {"settings": ["encode.preset=fast"]})):
        assert inpaint(source, tmp_path / f"{number}.mp4", **options).notes == ()


def test_a_fault_at_a_splice_leads_to_a_full_encoding(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    source, output = clip(tmp_path / "in.mp4"), tmp_path / "out.mp4"
    monkeypatch.setattr("vidinpaint.video.files.writer.splice_fault", lambda *_: "a test")
    report = inpaint(source, output)
    assert report.notes == ("the whole clip was encoded again, because copying a part of it led to a test",)
    assert len(decoded(output)) == FRAMES
    assert times_of(output) == times_of(source)


@pytest.mark.slow
def test_runners_agree_and_an_interrupted_run_goes_on(tmp_path: Path) -> None:
    source = clip(tmp_path / "in.mp4")
    for runner in ("serial", "threads", "processes"):
        assert COPIED in inpaint(source, tmp_path / f"{runner}.mp4", runner=runner, workers=2).notes
    job = Job(
        str(source), (MASK,), str(tmp_path / "out.mp4"), str(tmp_path / "work"), "inpaint_each_frame", settings=SETTINGS
    )
    with closing(ClipSession(job)) as session:
        assert [window.start for window in session.plan.windows] == [20, 21, 25, 28]
        session.compute(1)
    with closing(ClipSession(job)) as session:
        assert session.missing() == [0, 2, 3]
        session.compute_missing(run_serial)
        report = session.finish()
    assert report
    assert COPIED in report.notes
    expected = decoded(tmp_path / "serial.mp4")
    for name in ("threads", "processes", "out"):
        assert np.array_equal(expected, decoded(tmp_path / f"{name}.mp4"))


def test_a_long_clip_is_looked_at_around_its_masks_only(tmp_path: Path) -> None:
    source = tmp_path / "in.mp4"
    write(source, Recipe(pts=tuple(range(0, 600 * 512, 512)), size=(64, 96), options=X264))
    job = Job(str(source), ("20,16,24,20@12-12.2",), str(tmp_path / "out.mp4"), str(tmp_path / "work"))
    with closing(ClipSession(job)) as session:
        assert session.plan.copied == ((0, 300), (310, 600))
        assert (session.plan.shots[0][0], session.plan.shots[-1][1]) == (175, 430)
