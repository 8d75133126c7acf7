"""The steps of every search add up to about the length of the clip, so that its bar can tell the time that is left."""

from dataclasses import replace

import numpy as np
import pytest

import vidinpaint
from tests.detection.text.subtitles import background, blend, footage, text_layer
from tests.tracking.scenes import flying_ball
from vidinpaint.core.progress import SilentProgress
from vidinpaint.masks.specs import parse_mask
from vidinpaint.tracking.track import KeyMask, track

pytestmark = pytest.mark.usefixtures("remembering_networks")


@pytest.mark.parametrize("mask", ["text", "mark", "floating:74,120,160,28@0.5"])
def test_searches(mask: str) -> None:
    frames, steps = blend(background(30, 2), text_layer("Where were you?", 80, 140, 2), lambda t: 3 < t < 26), []
    parse_mask(mask).source.detect(replace(footage(frames), progress=steps.append))
    assert 0.9 * len(frames) < sum(steps) < 1.1 * len(frames)


@pytest.mark.slow
def test_frames_between_two_keys_count_once_and_so_does_a_shot_without_the_object() -> None:
    frames, truth = flying_ball([(30 + 8 * t, 45) for t in range(9)])
    frames, steps = np.concatenate([frames, np.zeros_like(frames[:3])]), []
    seen = replace(footage(frames, ((0, 9), (9, 12))), progress=steps.append)
    assert list(dict(track(seen, [KeyMask(t, truth[t]) for t in (1, 7)]))) == list(range(9))
    assert sum(steps) == len(frames) - 2  # the keys themselves


class Tasks(SilentProgress):
    def __init__(self) -> None:
        self.totals: dict[str, int | None] = {}
        self.done: list[int] = []

    def begin(self, task: str, total: int | None, unit: str = "frame") -> None:
        self.totals[task] = total
        self.done.append(0)

    def advance(self, count: int) -> None:
        self.done[-1] += count


def test_every_bar_knows_its_length_and_ends_full() -> None:
    tasks = Tasks()
    vidinpaint.detect(background(20, 2), what="text@0.2-0.4", start=0.08, end=0.6, progress=tasks)
    assert tasks.totals == {"scan": 13, "find text": 5, "read text": 13}
    assert tasks.done == [13, 5, 13]
