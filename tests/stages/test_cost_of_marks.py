"""What marks cost beside the pixels that they change: passes over the clip, frames that are restored, and memory."""

import tracemalloc
from collections import Counter
from collections.abc import Callable
from functools import partial, wraps
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from tests.ui.clips import write_frames
from vidinpaint.marks.evidence import Evidence
from vidinpaint.stages.detect import Detect
from vidinpaint.stages.marks import EstimateMarks
from vidinpaint.stages.resting import PropagateAtRest
from vidinpaint.video import kept_frames
from vidinpaint.video.files.reader import FileReader

PLACES = (12, 30), (170, 128)  # of two words
BOXES = [f"{x - 6},{y - 24},76,32" for x, y in PLACES]


def marked(count: int, height: int = 144, width: int = 256) -> np.ndarray:
    letters = np.zeros((height, width), np.uint8)
    for place in PLACES:
        cv2.putText(letters, "MARK", place, cv2.FONT_HERSHEY_SIMPLEX, 0.7, 255, 2, cv2.LINE_AA)
    alpha = letters[..., None] / np.float32(510)
    return np.rint(255 * ((1 - alpha) * pan(count, height, width, 2.0, 0.5) + alpha)).astype(np.uint8)


class Done(BaseException):
    """Ends a run after a stage, with its result."""


def decoded_by(stage: type, run: Callable[[], Any], monkeypatch: pytest.MonkeyPatch) -> tuple[Counter[int], Any]:
    """How often a stage asks for each time stamp of a file, and what it returns; the run ends there."""
    asked, frame_at = Counter[int](), FileReader._frame_at

    @wraps(call := stage.__call__)
    def watched(*arguments: Any, **named: Any) -> None:
        patch.setattr(FileReader, "_frame_at", lambda self, pts: asked.update([pts]) or frame_at(self, pts))
        raise Done(call(*arguments, **named))

    with monkeypatch.context() as patch:
        patch.setattr(stage, "__call__", watched)
        with pytest.raises(Done) as done:
            run()
    return asked, done.value.args[0]


@pytest.fixture(scope="module")
def long_clip(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("marks") / "long.mp4"
    write_frames(path, marked(200))
    return path


def room(frames: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(kept_frames, "MAX_KEPT", frames * 144 * 256 * 1.5)


def removal(clip: Path, mask: Any, folder: Path) -> Callable[[], Any]:
    return lambda: vidinpaint.inpaint(clip, mask, folder / "out.mp4", pipeline="watermark_removal")


@pytest.mark.slow
def test_the_search_decodes_its_samples_once(long_clip: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    room(130, monkeypatch)
    asked, found = decoded_by(Detect, removal(long_clip, "mark", tmp_path), monkeypatch)
    assert len(found.all) == 2
    assert asked.total() == len(asked) == 120
    room(0, monkeypatch)
    asked, without_room = decoded_by(Detect, removal(long_clip, "mark", tmp_path), monkeypatch)
    assert asked.total() > 200
    for one, other in zip(found.all, without_room.all, strict=True):
        np.testing.assert_array_equal(one.mask, other.mask)


def test_marks_are_estimated_in_one_pass(long_clip: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    asked, marks = decoded_by(EstimateMarks, removal(long_clip, BOXES, tmp_path), monkeypatch)
    assert [mark.confidence > 0.5 for mark in marks.placed] == [True, True]
    assert set(asked.values()) == {1}
    room(0, monkeypatch)
    asked, without_room = decoded_by(EstimateMarks, removal(long_clip, BOXES, tmp_path), monkeypatch)
    assert set(asked.values()) == {2}
    for one, other in zip(marks.placed, without_room.placed, strict=True):
        np.testing.assert_array_equal(one.template.alpha, other.template.alpha)


def test_the_network_restores_no_frames_of_the_context(monkeypatch: pytest.MonkeyPatch) -> None:
    seen, of_frame = [], Evidence.of_frame
    monkeypatch.setattr(Evidence, "of_frame", lambda self, t, box: seen.append(t) or of_frame(self, t, box))
    vidinpaint.inpaint(marked(48), BOXES[0], pipeline="watermark_removal", settings={"plan": {"length": 16}})
    assert len(seen) == 48


@pytest.mark.slow
def test_a_crop_is_held_once(monkeypatch: pytest.MonkeyPatch) -> None:
    frames = marked(60, 288, 512)
    run = partial(vidinpaint.inpaint, mask=BOXES[0], pipeline="watermark_removal", settings={"plan": {"margin": 512}})
    run(frames[:16])  # kernels are loaded
    tracemalloc.start()
    try:
        canvas = decoded_by(PropagateAtRest, partial(run, frames), monkeypatch)[1]
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert canvas.pixels.shape == frames.shape
    assert peak < 2 * canvas.pixels.nbytes
