"""What is still there before its masks begin, or after they end, is not propagated back under them."""

from pathlib import Path

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from tests.stages.plans import planned
from tests.stages.walker import GROUND, SHADOW, T, discs, frames_of, walker, write_walker

MASKED = (np.arange(T) >= 2) & (np.arange(T) < 14)
MASKS = discs() & MASKED[:, None, None]


def test_an_object_does_not_come_back() -> None:
    result = vidinpaint.inpaint(walker(), MASKS, config="preview")
    assert np.abs(result - GROUND.astype(int))[MASKS].mean() < 10
    assert np.array_equal(result[~MASKED], walker()[~MASKED])


def test_the_summary_names_the_frames() -> None:
    assert "frames 2 and 14," in planned(walker(), MASKS)["plan"].notes[0]


@pytest.mark.parametrize("shown", [MASKED, np.zeros(T, bool)], ids=["it vanishes", "there is none"])
def test_frames_without_the_object_remain_sources(shown: np.ndarray) -> None:
    frames = np.where(shown[:, None, None, None], walker(), GROUND)
    assert planned(frames, MASKS)["plan"].shots == ((0, T),)


@pytest.mark.parametrize(
    ("shown", "speed", "when", "cuts"),
    [
        ((8, 30), 0, "auto", [10]),
        ((10, 31), 0, "auto", [30]),
        ((10, 30), 0, "auto", []),
        ((14, 26), 0, "auto", []),
        ((0, 40), 3, "auto", [10, 30]),
        ((0, 0), 3, "auto", []),
        ((8, 32), 0, "never", []),
        ((0, 40), 0, "always", [10, 30]),
    ],
)
def test_a_logo_beyond_its_time_range(shown: tuple[int, int], speed: int, when: str, cuts: list[int]) -> None:
    frames = (pan(40, 120, 160, speed) * 160).astype(np.uint8)
    for frame in frames[slice(*shown)]:
        cv2.putText(frame, "TV 42", (30, 50), cv2.FONT_HERSHEY_SIMPLEX, 0.8, (255, 255, 255), 2)
    plan = planned(frames, "20,20,100,40@0.4-1.2", settings=[f"open_ends.when={when}"])["plan"]
    assert [start for start, _ in plan.shots[1:]] == cuts


def test_the_outline_of_a_resting_object_for_a_time(tmp_path: Path) -> None:
    cv2.imwrite(str(tmp_path / "mask.png"), discs()[0] * np.uint8(255))
    frames = np.stack([walker()[0]] * 12 + [GROUND[0]] * 4)
    assert planned(frames, f"{tmp_path}/mask.png@0.16-0.48")["plan"].shots == ((0, 4), (4, T))


@pytest.mark.slow
def test_an_object_is_removed_from_a_span_that_is_made_again(tmp_path: Path) -> None:
    (clip, masks), output = write_walker(tmp_path), tmp_path / "out.mkv"
    vidinpaint.inpaint(clip, "6,4,20,10", output, codec="ffv1", keep_work=True)
    for given in masks, None:
        vidinpaint.redo(output, "2-13", given)
        error = np.abs(frames_of(output) - GROUND.astype(int))
        assert max(error[MASKS].mean(), error[MASKED][SHADOW[MASKED]].mean()) < 10
