"""A part of a result is made again; every other frame stays the same, whatever is missing or has changed meanwhile."""

import shutil
from collections.abc import Callable, Iterator
from contextlib import closing
from fractions import Fraction
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.video import clips
from tests.video.clips import Recipe, packets_of, pictures, write
from vidinpaint.core.errors import ClipError, MaskError, OutputError, SettingError, StorageError, VidinpaintError
from vidinpaint.core.window import Window
from vidinpaint.execution.redo import session
from vidinpaint.execution.runners.window_run import WindowRun
from vidinpaint.video.files.decoder import Decoder
from vidinpaint.video.files.reader import FileReader
from vidinpaint.video.thumbnails import ScannedFrame

FRAMES, HEIGHT, WIDTH = 60, 64, 96
BOX = (20, 16, 24, 20)  # x, y, width, height
SETTINGS = {"plan": {"length": 20, "context": 2}, "inpaint": {"method": "telea"}, "encode": {"preset": "ultrafast"}}


@pytest.fixture(scope="module")
def finished(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with a clip, and with its result in two codecs, each with its work folder."""
    folder = tmp_path_factory.mktemp("finished")
    write(folder / "clip.mp4", Recipe(pts=tuple(range(0, FRAMES * 512, 512)), size=(HEIGHT, WIDTH), audio=("deu",)))
    inpaint(folder, "h264.mp4")
    inpaint(folder, "ffv1.mp4", codec="ffv1")
    return folder


@pytest.fixture
def folder(finished: Path, tmp_path: Path) -> Path:
    """A copy at another place: the work folder is found beside the output, and the clip where it was."""
    shutil.copytree(finished, tmp_path / "moved")
    return tmp_path / "moved"


def inpaint(folder: Path, output: str, **options: Any) -> vidinpaint.Report:
    mask = ",".join(map(str, BOX))
    return vidinpaint.inpaint(folder / "clip.mp4", mask, folder / output, pipeline="inpaint_each_frame",
                              settings=SETTINGS, keep_work=True, **options)  # fmt: skip


def frames(path: Path) -> np.ndarray:
    """uint8 (T, 1.5 H, W): all planes."""
    with closing(Decoder(path)) as decoder:
        return np.stack([frame.to_ndarray() for _, frame in decoder.from_start()])


def changed(before: np.ndarray, after: np.ndarray) -> list[int]:
    assert before.shape == after.shape
    return np.flatnonzero((before != after).any((1, 2))).tolist()


@pytest.fixture
def computed(monkeypatch: pytest.MonkeyPatch) -> list[tuple[int, int]]:
    """The frames of each window that is computed from now on."""
    ranges: list[tuple[int, int]] = []
    compute = WindowRun.compute

    def counted(run: WindowRun, values: Any) -> dict[str, Any]:
        window: Window = values["window"]
        ranges.append((window.start, window.stop))
        return compute(run, values)

    monkeypatch.setattr(WindowRun, "compute", counted)
    return ranges


def test_of_a_lossless_result_only_the_span_changes(folder: Path, computed: list[tuple[int, int]]) -> None:
    output = folder / "ffv1.mp4"
    before = frames(output)
    report = vidinpaint.redo(output, "25-34", method="harmonic")
    assert computed == [(25, 35)]
    assert changed(before, frames(output)) == [*range(25, 35)]
    assert report.frames == FRAMES
    assert report.notes == ("frames 25 to 34 were made again", "50 of 60 frames were copied as they are")


def test_packets_beside_the_span_are_copied(folder: Path, computed: list[tuple[int, int]]) -> None:
    output = folder / "h264.mp4"
    before, packets, sound = frames(output), packets_of(output, "video")[0], packets_of(output, "audio")
    report = vidinpaint.redo(output, "frames 30 to 31", method="harmonic")
    assert computed == [(30, 32)]
    after = frames(output)
    touched = changed(before, after)
    assert {30, 31} <= {*touched} <= {*range(27, 40)}  # up to the key frame with which the next window begins
    beside = [frame for frame in touched if frame not in (30, 31)]
    assert np.abs(before[beside].astype(int) - after[beside]).mean() < 1
    assert any("beside them had to be encoded once more" in note for note in report.notes)
    kept = {payload for payload, _, _ in packets_of(output, "video")[0]}
    assert sum(payload in kept for payload, _, _ in packets) >= FRAMES - 13
    assert packets_of(output, "audio") == sound


def test_a_span_over_several_windows_and_a_second_one(folder: Path, computed: list[tuple[int, int]]) -> None:
    output = folder / "ffv1.mp4"
    before = frames(output)
    vidinpaint.redo(output, "15-44", method="harmonic")
    first = frames(output)
    assert changed(before, first) == [*range(15, 45)]
    computed.clear()
    vidinpaint.redo(output, "40-49", method="navier_stokes")
    assert computed == [(40, 50)]
    assert changed(first, frames(output)) == [*range(40, 50)]
    vidinpaint.redo(output, "15-49")  # with the settings of the first run
    assert changed(before, frames(output)) == []


def test_another_mask_holds_in_the_span_only(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(folder)
    mask = np.zeros((HEIGHT, WIDTH), np.uint8)
    mask[40:50, 60:80] = 255
    cv2.imwrite("better.png", mask)
    before = frames(Path("ffv1.mp4"))
    vidinpaint.redo("ffv1.mp4", "@0.8-1.2", ["better.png"])
    after = frames(Path("ffv1.mp4"))
    assert changed(before, after) == [*range(20, 30)]
    source = frames(Path("clip.mp4"))
    x, y, width, height = BOX
    old, new = (slice(y + 4, y + height - 4), slice(x + 4, x + width - 4)), (slice(40, 50), slice(60, 80))
    assert (after[20:30, *old] == source[20:30, *old]).all()
    assert (after[20:30, *new] != source[20:30, *new]).any()
    Path("better.png").unlink()  # the masks are kept, not their names
    vidinpaint.redo("ffv1.mp4", "25")
    assert changed(after, frames(Path("ffv1.mp4"))) == []


def test_grow_widens_the_old_masks(folder: Path) -> None:
    before = frames(folder / "ffv1.mp4")
    vidinpaint.redo(folder / "ffv1.mp4", "5-6", grow=3)
    after = frames(folder / "ffv1.mp4")
    source = frames(folder / "clip.mp4")
    x, y, width, _ = BOX
    beside = (slice(y, y + 8), slice(x + width, x + width + 3))
    assert (before[5, *beside] == source[5, *beside]).all()
    assert (after[5, *beside] != source[5, *beside]).any()


def no_work_folder(folder: Path) -> None:
    shutil.rmtree(folder / ".ffv1.mp4.work")


def no_masks(folder: Path) -> None:
    for masks in (folder / ".ffv1.mp4.work").glob("masks.*"):
        masks.unlink()


def another_output(folder: Path) -> None:
    shutil.copy(folder / "h264.mp4", folder / "ffv1.mp4")


@pytest.mark.parametrize(
    ("codec", "name", "beside"),
    [
        ("h264", "a.mp4", 6),
        ("hevc", "a.mkv", 7),
        ("vp9", "a.webm", 6),
        ("ffv1", "a.mkv", 0),
    ],
)
@pytest.mark.slow
def test_without_a_work_folder_the_clip_and_the_masks_are_named(
    tmp_path: Path, codec: str, name: str, beside: int, computed: list[tuple[int, int]]
) -> None:
    clip, output, mask = tmp_path / "clip.mp4", tmp_path / name, ",".join(map(str, BOX))
    write(clip, Recipe(pts=tuple(range(0, FRAMES * 512, 512)), size=(HEIGHT, WIDTH)))
    vidinpaint.inpaint(clip, mask, output, codec=codec, pipeline="inpaint_each_frame", settings=SETTINGS)
    before, (packets,) = frames(output), packets_of(output, "video")
    with pytest.raises(OutputError, match="--clip"):
        vidinpaint.redo(output, "30-33", mask)
    computed.clear()
    report = vidinpaint.redo(output, "30-33", mask, clip=clip, config="preview", method="telea", grow=2)
    assert computed == [(30, 34)]
    touched = changed(before, frames(output))
    assert {30, 33} <= {*touched} <= {*range(30 - (codec == "hevc"), 34 + beside)}
    (new,) = packets_of(output, "video")
    kept = {payload for payload, _, _ in new}
    assert sum(payload in kept for payload, _, _ in packets) == FRAMES - 4 - beside
    assert report.frames == FRAMES
    assert sorted(path.name for path in tmp_path.iterdir()) == sorted([name, "clip.mp4"])


@pytest.mark.slow
def test_only_the_surroundings_of_the_span_are_read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    clip, output, mask = tmp_path / "clip.mp4", tmp_path / "out.mp4", ",".join(map(str, BOX))
    write(clip, Recipe(pts=tuple(range(0, 400 * 512, 512)), size=(HEIGHT, WIDTH)))
    shutil.copy(clip, output)
    read: list[int] = []
    scan = FileReader.scan_part

    def counted(reader: FileReader, *range_: Any) -> Iterator[ScannedFrame]:
        for frame in scan(reader, *range_):
            read.append(frame.pts // 512)
            yield frame

    monkeypatch.setattr(FileReader, "scan_part", counted)
    vidinpaint.redo(output, "300-301", mask, clip=clip, config="preview")
    assert (min(read), max(read)) == (175, 399)


@pytest.mark.parametrize(
    ("recipe", "words"),
    [
        ({"pts": (0, 512, 1024, 1536)}, "a clip of 60 frames"),
        ({"size": (48, 64)}, "of 96 x 64 pixels"),
        ({"format": "yuv444p"}, r"\(yuv420p\)"),
    ],
)
def test_another_clip_is_refused(folder: Path, recipe: dict[str, Any], words: str) -> None:
    usual = {"pts": tuple(range(0, FRAMES * 512, 512)), "size": (HEIGHT, WIDTH)}
    write(folder / "other.mp4", Recipe(**usual | recipe))
    shutil.rmtree(folder / ".h264.mp4.work")
    with pytest.raises(ClipError, match=words):
        vidinpaint.redo(folder / "h264.mp4", "30-40", "1,1,9,9", clip=folder / "other.mp4")


def test_a_grey_result_in_h264_is_refused_with_a_way_out(tmp_path: Path) -> None:
    clip, output = tmp_path / "grey.mkv", tmp_path / "out.mp4"
    write(clip, Recipe(codec="ffv1", format="gray", size=(HEIGHT, WIDTH)))
    vidinpaint.inpaint(clip, "1,1,9,9", output, pipeline="inpaint_each_frame", keep_work=True)
    with pytest.raises(OutputError, match=r"grey H\.264.*--codec hevc"):
        vidinpaint.redo(output, "1-2", grow=1)


def test_a_clip_with_other_pictures_is_refused(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(clips, "pictures", lambda recipe: [255 - plane for plane in pictures(recipe)])
    write(folder / "other.mp4", Recipe(pts=tuple(range(0, FRAMES * 512, 512)), size=(HEIGHT, WIDTH)))
    shutil.rmtree(folder / ".h264.mp4.work")
    with pytest.raises(ClipError, match="frame 3 is another picture"):
        vidinpaint.redo(folder / "h264.mp4", "3-4", "1,1,9,9", clip=folder / "other.mp4")


def test_a_result_that_cannot_be_spliced_is_refused(folder: Path) -> None:
    write(folder / "other.mp4", Recipe(codec="mpeg4", options={}))
    with pytest.raises(OutputError, match="mpeg4"):
        vidinpaint.redo(folder / "other.mp4", "3-4", "1,1,9,9", clip=folder / "clip.mp4")


def test_a_clip_that_was_moved_is_named(folder: Path) -> None:
    (folder / "clip.mp4").rename(folder / "moved.mp4")
    before = frames(folder / "ffv1.mp4")
    vidinpaint.redo(folder / "ffv1.mp4", "25", clip=folder / "moved.mp4", method="harmonic")
    assert changed(before, frames(folder / "ffv1.mp4")) == [25]


@pytest.mark.parametrize(
    ("damage", "kind", "words"),
    [
        (no_work_folder, OutputError, "--keep-work"),
        (no_masks, StorageError, "without masks"),
        (another_output, OutputError, "has changed since"),
    ],
)
def test_what_is_missing_is_said_in_one_line(
    folder: Path, damage: Callable[[Path], None], kind: type[VidinpaintError], words: str
) -> None:
    damage(folder)
    before = (folder / "ffv1.mp4").read_bytes()
    with pytest.raises(kind, match=words):
        vidinpaint.redo(folder / "ffv1.mp4", "25-34")
    assert (folder / "ffv1.mp4").read_bytes() == before


def test_a_changed_clip_is_refused_and_a_copied_one_is_not(tmp_path: Path) -> None:
    recipe = Recipe(pts=tuple(range(0, 20 * 512, 512)), size=(HEIGHT, WIDTH))
    write(tmp_path / "clip.mp4", recipe)
    inpaint(tmp_path, "out.mp4")
    (tmp_path / "clip.mp4").touch()
    vidinpaint.redo(tmp_path / "out.mp4", "2-3")
    write(tmp_path / "clip.mp4", Recipe(pts=recipe.pts, size=recipe.size, colour=(1, 1, 1, 1)))
    with pytest.raises(ClipError, match="has changed since"):
        vidinpaint.redo(tmp_path / "out.mp4", "2-3")
    (tmp_path / "clip.mp4").unlink()
    with pytest.raises(VidinpaintError, match="does not exist"):
        vidinpaint.redo(tmp_path / "out.mp4", "2-3")


@pytest.mark.parametrize(
    ("options", "kind"),
    [
        ({"span": "50-60"}, SettingError),
        ({"settings": ["encode.crf=30"]}, SettingError),
        ({"settings": {"encode": {"crf": 30}}}, SettingError),
        ({"grow": -2}, SettingError),
        ({"mask": "1,1,4,4@0-0.2"}, MaskError),
    ],
)
def test_unsuitable_options_are_refused(folder: Path, options: dict[str, Any], kind: type[VidinpaintError]) -> None:
    before = {path.name for path in (folder / ".ffv1.mp4.work").iterdir()}
    with pytest.raises(kind):
        vidinpaint.redo(folder / "ffv1.mp4", **{"span": "25-34", **options})
    assert {path.name for path in (folder / ".ffv1.mp4.work").iterdir()} == before


def test_after_an_interruption_the_old_result_is_there_and_can_be_changed(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    output, work = folder / "ffv1.mp4", folder / ".ffv1.mp4.work"
    before, files = output.read_bytes(), {path.name for path in work.iterdir()}

    def interrupted(run: WindowRun) -> None:
        run.process(run.windows[0])
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(session, "run_threads", interrupted)
        with pytest.raises(KeyboardInterrupt):
            vidinpaint.redo(output, "15-44", method="harmonic")
    assert output.read_bytes() == before
    assert {path.name for path in work.iterdir()} == files
    old = frames(output)
    vidinpaint.redo(output, "44", method="harmonic")
    assert changed(old, frames(output)) == [44]


def test_a_part_of_a_clip_counts_from_its_own_beginning(tmp_path: Path) -> None:
    write(tmp_path / "clip.mp4", Recipe(pts=tuple(range(0, 40 * 512, 512)), size=(HEIGHT, WIDTH)))
    inpaint(tmp_path, "out.mp4", codec="ffv1", start=Fraction(2, 5), end=Fraction(6, 5))
    before = frames(tmp_path / "out.mp4")
    vidinpaint.redo(tmp_path / "out.mp4", "@0.2-0.4", method="harmonic")
    assert changed(before, frames(tmp_path / "out.mp4")) == [*range(5, 10)]


def test_nothing_is_kept_of_a_copied_clip(tmp_path: Path) -> None:
    write(tmp_path / "clip.mp4", Recipe(size=(HEIGHT, WIDTH)))
    nothing = np.zeros((HEIGHT, WIDTH), bool)
    report = vidinpaint.inpaint(tmp_path / "clip.mp4", nothing, tmp_path / "out.mp4", keep_work=True)
    assert any("no work folder is kept" in note for note in report.notes)
    assert not (tmp_path / ".out.mp4.work").exists()


def test_the_work_folder_goes_with_the_next_run_that_does_not_keep_it(tmp_path: Path) -> None:
    write(tmp_path / "clip.mp4", Recipe(size=(HEIGHT, WIDTH)))
    inpaint(tmp_path, "out.mp4")
    assert (tmp_path / ".out.mp4.work").is_dir()
    vidinpaint.inpaint(tmp_path / "clip.mp4", "2,2,8,8", tmp_path / "out.mp4", config="preview", overwrite=True)
    assert sorted(path.name for path in tmp_path.iterdir()) == ["clip.mp4", "out.mp4"]
    with pytest.raises(SettingError, match="video file"):
        vidinpaint.inpaint(tmp_path / "clip.mp4", "2,2,8,8", tmp_path / "folder", keep_work=True)
