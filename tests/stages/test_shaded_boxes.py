"""What passes behind the shaded box of a subtitle is still there when the box has gone."""

from dataclasses import dataclass

import numpy as np
import pytest

import vidinpaint
from tests.detection.text.subtitles import background, blend, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.masks.specs import MaskSpec

BOX, FRAMES, FIRST = Box(40, 126, 240, 44), 20, 2
AROUND = BOX.expanded(2, 2, 320, 180)
OFF = ["shaded_boxes.on=false"]


@dataclass(frozen=True)
class BoxedLine(DetectingSource):
    def detect(self, footage: Footage) -> list[Detection]:
        return [Detection("text", FIRST, FRAMES, AROUND, np.ones((AROUND.height, AROUND.width), bool), 1.0)]


def subtitled(frames: np.ndarray, opacity: float) -> np.ndarray:
    shaded = frames.astype(float)
    noise = np.random.default_rng(0).normal(0, 1.5, shaded[FIRST:, *BOX.slices].shape)
    shaded[FIRST:, *BOX.slices] = shaded[FIRST:, *BOX.slices] * (1 - opacity) + noise
    return blend(shaded.clip(0, 255), text_layer("Who is there?", 90, 154, 0), lambda t: t >= FIRST)


def with_ball() -> tuple[np.ndarray, np.ndarray]:
    """Frames, and the pixels of a ball that never leaves the box."""
    frames = background(FRAMES, 0)
    t, y, x = np.indices(frames.shape[:3])
    ball = (np.hypot(x - 14 * t + 10, y - 148) < 14) & (t > 5)
    frames[ball] = 220, 40, 30
    return frames, ball


def error(result: np.ndarray, truth: np.ndarray, where: np.ndarray) -> float:
    return float(np.abs(result[where].astype(int) - truth[where]).mean())


@pytest.mark.parametrize("pipeline", ["object_removal", "watermark_removal"])
def test_a_ball_behind_the_box_stays(pipeline: str) -> None:
    truth, ball = with_ball()
    frames, mask = subtitled(truth, 0.6), MaskSpec(BoxedLine())
    kept, lost = (vidinpaint.inpaint(frames, mask, pipeline=pipeline, settings=how) for how in ([], OFF))
    assert error(kept, truth, ball) < error(lost, truth, ball) / 4
    beside = np.ones(frames.shape[:3], bool)
    beside[FIRST:, *AROUND.expanded(4, 4, 320, 180).slices] = False
    np.testing.assert_array_equal(kept[beside], frames[beside])


@pytest.mark.parametrize(("opacity", "moves"), [(0.6, False), (1.0, True)])
def test_neither_noise_nor_an_opaque_box_gets_into_the_result(opacity: float, moves: bool) -> None:
    frames = subtitled(with_ball()[0] if moves else background(FRAMES, 0), opacity)
    on, off = (vidinpaint.inpaint(frames, MaskSpec(BoxedLine()), settings=how) for how in ([], OFF))
    np.testing.assert_array_equal(on, off)
