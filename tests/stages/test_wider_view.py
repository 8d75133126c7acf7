"""A short window sees more of its shot, but no other shot, and nothing beyond a frame without a mask."""

from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest

from vidinpaint.core.window import Window
from vidinpaint.stages.wider_view import frames_in_view, wider_view
from vidinpaint.video.arrays.reader import ArrayReader


@pytest.mark.parametrize(
    ("read", "clear", "seen"),
    [
        ((50, 70), 0, (40, 80)),
        ((15, 35), 0, (10, 50)),
        ((100, 120), 0, (80, 120)),
        ((50, 70), 50, (50, 90)),
        ((20, 100), 0, (20, 100)),
    ],
)
def test_the_frames_that_are_seen(read: tuple[int, int], clear: int, seen: tuple[int, int]) -> None:
    reader = ArrayReader(np.arange(130, dtype=np.uint8)[:, None, None, None] + np.zeros((1, 2, 2, 3), np.uint8))
    marked = np.ones((130, 2, 2), bool)
    marked[clear] = False
    masks: Any = SimpleNamespace(read=lambda start, stop: marked[start:stop])
    window = Window(0, 1, *read, *read)
    plan: Any = SimpleNamespace(pts=reader.stamps(), shots=((0, 10), (10, 120), (120, 130)))
    frames = frames_in_view(masks, plan, window)
    pieces = list(wider_view(reader, masks, plan.pts, frames, reader.read(plan.pts, *read), masks.read(*read)))
    assert np.concatenate([clip.planes[0][:, 0, 0] for clip, _ in pieces]).tolist() == list(range(*seen))
    assert all(len(clip) == len(mask) for clip, mask in pieces)
