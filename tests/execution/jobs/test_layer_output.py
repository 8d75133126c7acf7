"""The layer: laid over the source it gives the result, and it is transparent wherever nothing was inpainted."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
import pytest

import vidinpaint
from tests.video.clips import Recipe, times_of, write
from vidinpaint.core.clip import Clip
from vidinpaint.core.errors import VidinpaintError
from vidinpaint.execution.jobs.clip_session import ClipSession
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.runners.serial import run_serial
from vidinpaint.video.arrays.writer import rgb8
from vidinpaint.video.readers import open_reader

FRAMES = 60
MASK, MASKED = "20,16,24,20@0.84-1.0", range(21, 25)
SETTINGS = {"plan": {"length": 4, "context": 1}, "inpaint": {"method": "telea"}}
GROUPS = {"crf": "20", "preset": "veryfast", "g": "10", "sc_threshold": "0"}


def clip(path: Path, **changes: Any) -> Path:
    recipe = {"pts": tuple(range(0, FRAMES * 512, 512)), "size": (64, 96), "options": GROUPS, "audio": ("eng",)}
    write(path, Recipe(**{**recipe, **changes}))
    return path


def inpaint(source: Path, output: Path, layer: Path, **options: Any) -> None:
    options = {"mask": MASK, "pipeline": "inpaint_each_frame", "settings": SETTINGS, "runner": "serial"} | options
    vidinpaint.inpaint(source, output=output, layer=layer, **options)


def decoded(path: Path) -> tuple[np.ndarray, Clip]:
    """All frames as float RGB (T, H, W, 3), 0 to 255, and as they are."""
    with open_reader(path) as reader:
        pts = np.array([frame.pts for frame in reader.scan()], np.int64)
        frames = reader.read(pts, 0, len(pts))
    return rgb8(frames).astype(float), frames


def laid_over(source: Path, layer: Path) -> tuple[np.ndarray, np.ndarray]:
    """What an editor shows, and the opacity of the layer (T, H, W), 0 to 1."""
    below, _ = decoded(source)
    above, frames = decoded(layer)
    opacity = frames.planes[3] / (2**frames.format.bits - 1)
    return above * opacity[..., None] + below * (1 - opacity[..., None]), opacity


@pytest.mark.parametrize(
    ("changes", "options", "mean", "largest"),
    [
        ({}, {}, 0.3, 3),
        ({"format": "yuv420p10le"}, {}, 0.3, 3),
        ({"colour": (2, 1, 1, 1)}, {}, 0.3, 3),
        ({"format": "yuv444p", "rotation": 90}, {"mask": "20,20,20,24@0.84-1.0"}, 0.3, 3),
        ({}, {"feather": 6}, 1.5, 20),  # the result blends chroma in blocks
    ],
    ids=["4:2:0", "10 bits", "full range", "4:4:4, turned", "soft edge"],
)
def test_over_the_source_it_gives_the_result(
    tmp_path: Path, changes: dict[str, Any], options: dict[str, Any], mean: float, largest: float
) -> None:
    source, output, layer = clip(tmp_path / "in.mp4", **changes), tmp_path / "out.mkv", tmp_path / "fill.mov"
    inpaint(source, output, layer, codec="ffv1", **options)
    shown, opacity = laid_over(source, layer)
    expected, _ = decoded(output)
    errors = np.abs(shown - expected)
    assert errors[opacity > 0].mean() < mean
    assert errors.max() <= largest
    assert np.abs(decoded(source)[0] - expected).max() > 50  # so that the source alone would fail
    assert [t for t in range(FRAMES) if opacity[t].any()] == [*MASKED]
    assert ("feather" in options) == bool(((opacity > 0.1) & (opacity < 0.9)).any())


def properties(path: Path) -> tuple[Any, ...]:
    with av.open(str(path)) as container:
        video = container.streams.video[0]
        matrix = next(container.decode(video)).rotation
        return video.width, video.height, video.average_rate, matrix, video.codec_context.colorspace


@pytest.mark.slow
def test_it_has_the_times_and_properties_of_the_source(tmp_path: Path) -> None:
    steps = np.random.default_rng(2).integers(200, 900, FRAMES)
    pts = tuple((np.cumsum(steps) - steps[0]).tolist())
    for name, times in (("even", tuple(range(0, FRAMES * 512, 512))), ("uneven", pts)):
        source, layer = (
            clip(tmp_path / f"{name}.mp4", pts=times, rotation=90, colour=(1, 1, 1, 1)),
            tmp_path / "fill.mov",
        )
        output = tmp_path / "out.mp4"
        inpaint(source, output, layer, mask="20,20,20,24", render="full", overwrite=True)
        assert times_of(layer) == times_of(source)
        assert properties(layer) == properties(output if name == "uneven" else source)
    with av.open(str(layer)) as container:
        assert [stream.codec_context.profile for stream in container.streams] == ["4444"]


@pytest.mark.slow
def test_frames_that_are_copied_are_transparent(tmp_path: Path) -> None:
    """With every runner, and with a run that was interrupted."""
    source = clip(tmp_path / "in.mp4")
    for runner in ("serial", "threads", "processes"):
        inpaint(source, tmp_path / f"{runner}.mp4", tmp_path / f"{runner}.mov", runner=runner, workers=2)
    places = str(tmp_path / "out.mp4"), str(tmp_path / "work")
    without = Job(str(source), (MASK,), *places, "inpaint_each_frame", settings=SETTINGS)
    job = Job(str(source), (MASK,), *places, "inpaint_each_frame", settings=SETTINGS, layer=str(tmp_path / "out.mov"))
    with ClipSession(without) as session:
        session.compute(0)
        session.compute(1)
    with ClipSession(job) as session:
        assert session.missing() == [1, 2, 3]  # window 0 has no masks, and window 1 was stored without its layer
        session.compute(1)
    with ClipSession(job) as session:
        assert session.missing() == [2, 3]
        session.compute_missing(run_serial)
        report = session.finish()
    assert report
    assert "50 of 60 frames were copied as they are" in report.notes
    layers = [(tmp_path / f"{name}.mov").read_bytes() for name in ("serial", "threads", "processes", "out")]
    assert layers.count(layers[0]) == 4
    assert len(times_of(tmp_path / "out.mov")) == FRAMES
    names = {f"{name}.{suffix}" for name in ("serial", "threads", "processes", "out") for suffix in ("mov", "mp4")}
    assert {path.name for path in tmp_path.iterdir()} == names | {"in.mp4"}


def images(folder: Path) -> Iterator[np.ndarray]:
    return (cv2.imread(str(file), cv2.IMREAD_UNCHANGED).astype(float) for file in sorted(folder.iterdir()))


@pytest.mark.parametrize("kind", ["folder", "file"])
def test_images_with_opacity(tmp_path: Path, kind: str) -> None:
    """Of a folder of frames, whose names they get, and of a video, whose result is one, too."""
    source, _ = decoded(clip(tmp_path / "in.mp4", pts=tuple(range(0, 6 * 512, 512)), format="yuv444p"))
    frames = tmp_path / "frames"
    frames.mkdir()
    for t, frame in enumerate(source):
        cv2.imwrite(str(frames / f"shot_{t}.png"), frame[..., ::-1])
    layer, output = tmp_path / "fill", tmp_path / ("out" if kind == "folder" else "out.mkv")
    inpaint(frames, output, layer, mask="20,16,24,20@0.08-", codec="ffv1")
    assert [file.name for file in sorted(layer.iterdir())] == [f"shot_{t}.png" for t in range(6)]
    expected, _ = decoded(output)
    for t, image in enumerate(images(layer)):
        opacity = image[..., 3:] / 255
        assert opacity.any() == (t >= 2)
        shown = image[..., 2::-1] * opacity + source[t] * (1 - opacity)
        assert np.abs(shown - expected[t]).max() <= 1


def test_it_is_transparent_where_there_is_nothing_to_inpaint(tmp_path: Path) -> None:
    source, layer = clip(tmp_path / "in.mp4"), tmp_path / "fill.mov"
    mask = np.zeros((64, 96), bool)
    inpaint(source, tmp_path / "out.mp4", layer, mask=mask)
    _, opacity = laid_over(source, layer)
    assert opacity.shape == (FRAMES, 64, 96)
    assert not opacity.any()


@pytest.mark.parametrize(
    ("name", "options", "message"),
    [
        ("fill.mp4", {}, r"expected a layer in a \.mov file"),
        ("out.mov", {}, "expected a layer beside the output"),
        ("old.mov", {}, "--overwrite"),
    ],
)
def test_unsuitable_places_are_refused_before_any_work(
    tmp_path: Path, name: str, options: dict[str, Any], message: str
) -> None:
    (tmp_path / "old.mov").write_text("precious")
    with pytest.raises(VidinpaintError, match=message):
        inpaint(clip(tmp_path / "in.mp4"), tmp_path / "out.mov", tmp_path / name, **options)
    assert sorted(path.name for path in tmp_path.iterdir()) == ["in.mp4", "old.mov"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["fill.mov", "fill"])
@pytest.mark.parametrize("keep_work", [False, True])
def test_redo_changes_only_the_span(tmp_path: Path, name: str, keep_work: bool) -> None:
    source, output, layer = clip(tmp_path / "in.mp4"), tmp_path / "out.mkv", tmp_path / name
    inpaint(source, output, layer, mask="20,16,24,20@1-1.6", codec="ffv1", keep_work=keep_work)
    before = pixels(layer)
    if keep_work:
        vidinpaint.redo(output, "30-33", "40,30,20,20")
    else:
        vidinpaint.redo(output, "30-33", "40,30,20,20", clip=source, layer=layer, config="preview")
    after = pixels(layer)
    assert np.flatnonzero((before != after).any((1, 2, 3))).tolist() == [30, 31, 32, 33]
    opaque = after[30, ..., 3] == after[..., 3].max()
    assert opaque[32:48, 42:58].all()
    assert not opaque[16:28, 20:36].any()


def pixels(layer: Path) -> np.ndarray:
    """All planes of all frames (T, H, W, 4)."""
    return np.stack([*images(layer)]) if layer.is_dir() else np.stack(decoded(layer)[1].planes, -1)
