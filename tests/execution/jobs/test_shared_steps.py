"""Workers divide the reference frames among them, wait for nobody who is lost, and get what one would alone."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event
from time import sleep

import cv2
import numpy as np
import pytest

from tests.scenes import pan
from tests.stages.test_mask_fit import with_shadow
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.shared_steps import SharedSteps, share_steps
from vidinpaint.execution.jobs.worker import Inpainted, Task, Worker
from vidinpaint.execution.storage import claims
from vidinpaint.execution.storage.folder import LocalFolder
from vidinpaint.reference_frames import reference_set
from vidinpaint.reference_frames.alignment import ShotFrame
from vidinpaint.reference_frames.reference_set import Filling, ReferenceSet
from vidinpaint.stages import reference_frames


def completed(folder: Path | None, grey: float = 0.3, run: str = "a", shot: int = 0) -> np.ndarray:
    """Pixels and provenance of three frames that show each other a part of their masks; the rest becomes grey."""
    mask = np.zeros((200, 280), bool)
    mask[80:120, 100:150] = True
    frames = [ShotFrame.of(20 * k, picture, mask) for k, picture in enumerate(pan(3, 200, 280, 12.0))]
    references = ReferenceSet(lambda _: frames, lambda image, mask: np.where(mask[..., None], np.float32(grey), image))
    if folder:
        share_steps(LocalFolder(str(folder)), run, {"shot": shot, "references": references})
    return np.stack([np.dstack([one.frame.pixels, one.provenance]) for one in references.frames])


def test_a_later_worker_reads_the_same_frames(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    alone = completed(None)
    assert np.array_equal(completed(tmp_path), alone)
    assert not np.array_equal(completed(tmp_path, 0.9, run="b"), alone)
    assert not np.array_equal(completed(tmp_path, 0.9, shot=1), alone)
    monkeypatch.setattr(reference_set, "warp_source", lambda *_: pytest.fail("computed again"))
    assert np.array_equal(completed(tmp_path, 0.9), alone)


@pytest.mark.parametrize(
    "damage", [lambda _: b"", lambda data: data[:-99], lambda data: data[:300] + b"xx" + data[302:]]
)
@pytest.mark.slow
def test_damaged_steps_are_computed_again(tmp_path: Path, damage: Callable[[bytes], bytes]) -> None:
    expected, files = completed(tmp_path), list(tmp_path.glob("*.npz"))
    assert files
    for file in files:
        file.write_bytes(damage(file.read_bytes()))
    assert np.array_equal(completed(tmp_path), expected)


def test_what_another_has_begun_comes_last_and_is_taken_over_if_they_fall_silent(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(claims, "SILENCE", 0.1)
    steps, order = SharedSteps(LocalFolder(str(tmp_path)), "shot"), []

    def compute(number: int) -> Filling:
        order.append(number)
        if len(order) == 1:  # meanwhile, a second worker does all that it needs
            steps("seen", compute, range(3))
        return Filling(*np.full((3, 1), number))

    assert [filling[0][0] for filling in steps("seen", compute, range(3))] == [0, 1, 2]
    assert order == [0, 1, 2, 0]


def test_a_long_step_of_a_living_worker_is_waited_for(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(claims, "HEARTBEAT", 0.05)
    monkeypatch.setattr(claims, "SILENCE", 2.0)
    monkeypatch.setattr("vidinpaint.execution.storage.folder.sync", lambda _: None)  # a busy disk takes seconds
    steps, begun = SharedSteps(LocalFolder(str(tmp_path)), "shot"), Event()

    def slow(number: int) -> list[np.ndarray]:
        begun.set()
        sleep(3)
        return []

    with ThreadPoolExecutor() as other:
        other.submit(steps, "seen", slow, [0])
        assert begun.wait(60)
        assert steps("seen", lambda _: pytest.fail("computed again"), [0]) == [[]]


@pytest.mark.slow
def test_the_workers_of_a_job_share_them(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    clip, settings = Path(__file__).parents[3] / "sample_videos" / "garden.mp4", {"plan": {"length": 4, "context": 1}}
    job = Job(str(clip), ("40,40,60,40",), str(tmp_path / "out.mp4"), str(tmp_path / "work"), settings=settings)
    assert isinstance(Worker()(Task("inpaint", job, 0)), Inpainted)
    assert list((tmp_path / "work").glob("references.*.npz"))
    monkeypatch.setattr(reference_set, "_complete", lambda *_, **__: pytest.fail("computed again"))
    assert isinstance(Worker()(Task("inpaint", job, 1)), Inpainted)


@pytest.mark.slow
def test_workers_share_what_is_found_around_reference_frames(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, pictures in zip(("frames", "masks"), with_shadow(3)):
        (tmp_path / name).mkdir()
        for t, picture in enumerate(pictures):
            cv2.imwrite(str(tmp_path / name / f"{t:03}.png"), picture if picture.ndim == 3 else picture * np.uint8(255))
    clip, masks, output, work = (str(tmp_path / name) for name in ("frames", "masks", "out.mp4", "work"))
    job = Job(clip, (masks,), output, work, settings={"plan": {"length": 4, "context": 1}})
    monkeypatch.setattr("vidinpaint.stages.shadow_search.gain_of", lambda *_: None)  # a gain is not shared
    found, shot_frames = [], reference_frames._shot_frames
    monkeypatch.setattr(reference_frames, "_shot_frames", lambda *given: found.append(given[1:]) or shot_frames(*given))
    assert isinstance(Worker()(Task("inpaint", job, 0)), Inpainted)
    assert {file.name.split(".")[3] for file in Path(work).glob("references.*")} >= {"passing", "shadows"}
    for name in ("pieces", "passing_in"):
        monkeypatch.setattr(reference_frames, name, lambda *_: pytest.fail("computed again"))
    monkeypatch.setattr("vidinpaint.stages.shadow_search.find_shadows", lambda *_: pytest.fail("searched again"))
    assert isinstance(Worker()(Task("inpaint", job, 1)), Inpainted)
    assert np.array_equal(*found)
