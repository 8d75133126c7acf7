"""While a window is encoded, neither the frames that it has read nor its crops take memory."""

import weakref
from pathlib import Path
from typing import Any

import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from tests.ui.clips import write_frames
from vidinpaint.execution.runners.window_run import WindowRun
from vidinpaint.video.files import short_clip
from vidinpaint.video.files.reader import FileReader


@pytest.fixture(autouse=True)
def no_clip_is_short(monkeypatch: pytest.MonkeyPatch) -> None:
    """A short one is kept whole; these stand for long ones."""
    monkeypatch.setattr(short_clip, "MAX_FRAMES", 0)


@pytest.fixture(scope="module")
def clip(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("serial") / "clip.mp4"
    write_frames(path, np.rint(255 * pan(48, 64, 96, 1.0)).astype(np.uint8))
    return path


def test_only_the_result_is_alive_beside_the_encoder(
    monkeypatch: pytest.MonkeyPatch, clip: Path, tmp_path: Path
) -> None:
    large: list[weakref.ref[np.ndarray]] = []
    alive, merge, write = [], WindowRun._merge, WindowRun.write

    def watched_merge(run: WindowRun, values: Any, crops: Any, neighbours: Any) -> Any:
        large[:] = map(weakref.ref, (values["clip"].planes[0], crops[0]["finished"].pixels))
        return merge(run, values, crops, neighbours)

    def watched_write(run: WindowRun, values: Any) -> None:
        alive.append([one() is not None for one in large])
        write(run, values)

    monkeypatch.setattr(WindowRun, "_merge", watched_merge)
    monkeypatch.setattr(WindowRun, "write", watched_write)
    settings = ["plan.length=24", "plan.context=2"]
    vidinpaint.inpaint(clip, "30,20,12,12", tmp_path / "out.mp4", runner="serial", settings=settings)
    assert alive == [[False, False]] * 2


def test_what_a_retry_would_need_is_freed_before_the_result_is_put_together(
    monkeypatch: pytest.MonkeyPatch, clip: Path, tmp_path: Path
) -> None:
    flows: list[weakref.ref[Any]] = []
    alive, compute, merge = [], WindowRun._compute_crops, WindowRun._merge

    def watched_compute(run: WindowRun, values: Any) -> Any:
        crops, check = compute(run, values)
        flows.append(weakref.ref(crops[0]["flow"]))
        return crops, check

    def watched_merge(*arguments: Any) -> Any:
        alive.append(flows[-1]() is not None)
        return merge(*arguments)

    monkeypatch.setattr(WindowRun, "_compute_crops", watched_compute)
    monkeypatch.setattr(WindowRun, "_merge", watched_merge)
    vidinpaint.inpaint(clip, "30,20,12,12", tmp_path / "out.mp4", runner="serial")
    assert alive == [False]


@pytest.mark.parametrize(("kept", "decoded"), [(0, 6), (6, 6), (8, 10), (12, 10)])
def test_frames_that_a_reader_has_kept_are_not_decoded_again(
    monkeypatch: pytest.MonkeyPatch, clip: Path, kept: int, decoded: int
) -> None:
    with FileReader(clip) as reader, reader.reopen() as other:
        pts, frame_at, calls = reader.stamps(), reader._frame_at, []
        reader.read(pts, 2, 10)
        reader.forget_before(kept)
        monkeypatch.setattr(reader, "_frame_at", lambda stamp: calls.append(stamp) or frame_at(stamp))
        assert np.array_equal(reader.read(pts, 6, 16).planes[0], other.read(pts, 6, 16).planes[0])
    assert len(calls) == decoded


def test_the_frame_before_a_mask_begins_is_decoded_once(
    monkeypatch: pytest.MonkeyPatch, clip: Path, tmp_path: Path
) -> None:
    calls, frame_at = [], FileReader._frame_at
    monkeypatch.setattr(FileReader, "_frame_at", lambda *call: calls.append(call) or frame_at(*call))
    masks = np.zeros((48, 64, 96), bool)
    masks[40:, 20:32, 30:42] = True
    settings = ["plan.length=24", "plan.context=2"]
    vidinpaint.inpaint(clip, masks, tmp_path / "out.mkv", grow=0, codec="ffv1", runner="serial", settings=settings)
    assert len(calls) == len(set(calls)) >= 48
