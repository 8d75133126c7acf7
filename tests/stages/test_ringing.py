"""The codec's specks are cleared around text that was found, and around nothing else."""

from dataclasses import dataclass
from fractions import Fraction
from types import SimpleNamespace

import numpy as np
import pytest

import vidinpaint
from vidinpaint.core.clip import Clip, Colour, PixelFormat
from vidinpaint.core.orientation import Turn
from vidinpaint.core.window import Box, Window
from vidinpaint.detection.detection import Detection, Detections
from vidinpaint.detection.footage import Footage
from vidinpaint.marks.ringing import OUTSIDE
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.numerics.morphology import dilate
from vidinpaint.stages.ringing import ClearRinging, FindTextRims
from vidinpaint.stages.written import CollectWritten

BOX, GROUND = Box(21, 27, 40, 5), 120
LINE = Detection("text", 2, 5, BOX, np.ones((BOX.height, BOX.width), bool), 1.0)
MASKS = np.zeros((6, 63, 95), bool)
MASKS[2:5, *BOX.slices] = True
NEAR = dilate(MASKS, OUTSIDE)
SPECKS = np.random.default_rng(0).integers(-5, 6, MASKS.shape) * dilate(MASKS, 2)


@dataclass(frozen=True)
class OneLine(DetectingSource):
    def detect(self, footage: Footage) -> list[Detection]:
        return [LINE]


@pytest.fixture
def frames() -> np.ndarray:
    return np.where(MASKS, 255, GROUND + SPECKS).astype(np.uint8)[..., None].repeat(3, -1)


@pytest.mark.parametrize("pipeline", ["object_removal", "watermark_removal"])
def test_found_text_leaves_no_specks(frames: np.ndarray, pipeline: str) -> None:
    clean = vidinpaint.inpaint(frames, MaskSpec(OneLine()), pipeline=pipeline)
    assert clean[NEAR & ~MASKS].std() < frames[NEAR & ~MASKS].std() / 2
    np.testing.assert_array_equal(clean[~NEAR], frames[~NEAR])


def test_nothing_changes_beside_a_given_mask_or_if_it_is_turned_off(frames: np.ndarray) -> None:
    given = vidinpaint.inpaint(frames, MASKS, settings=["mask_fit.on=false"])
    turned_off = vidinpaint.inpaint(frames, MaskSpec(OneLine()), settings=["ringing.on=false"])
    for clean in (given, turned_off):
        np.testing.assert_array_equal(clean[~MASKS], frames[~MASKS])


@pytest.mark.parametrize("turn", [Turn(0), Turn(1), Turn(2, mirrored=True)])
@pytest.mark.parametrize("chroma", [(0, 0), (1, 1), (1, 0), (2, 0)])
def test_all_colour_planes_are_cleared_as_they_are_stored(turn: Turn, chroma: tuple[int, int]) -> None:
    masks, specks = (turn.inverse()(values, rows=1) for values in (MASKS, SPECKS))
    format, samples = (
        PixelFormat("yuva", "yuv", 10, *chroma, alpha=True),
        np.s_[:, :: 1 << chroma[1], :: 1 << chroma[0]],
    )
    luma = (4 * (GROUND + specks[1:])).astype(np.uint16)
    before = luma, luma[samples], luma[samples], luma
    clip = Clip(tuple(plane.copy() for plane in before), format, Colour(), np.arange(5), Fraction(1, 25), 1)
    window = Window(0, 0, 1, 6, 0, 6, (Box(0, 0, clip.width, clip.height),))
    reader = SimpleNamespace(info=SimpleNamespace(turn=turn, shown_size=MASKS.shape[:0:-1]))

    rims = FindTextRims()(reader, Detections(((LINE,),)), masks, window)
    result, written = ClearRinging()(masks, rims, window, clip), CollectWritten()(masks, rims)

    np.testing.assert_array_equal(written, dilate(masks, OUTSIDE))
    for old, new, changed in zip(before, result.planes, (written[1:], written[1:][samples], written[1:][samples])):
        assert new[changed].std() < old[changed].std() / 2
        np.testing.assert_array_equal(new[~changed], old[~changed])
    np.testing.assert_array_equal(result.planes[3], before[3])
