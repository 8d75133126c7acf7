"""What crosses the border of a mask keeps its colour there, in a file whose chroma is shared by both sides.

The background is completed without it, also beside the mask. Arrays have no such chroma, and cannot show this.
"""

from pathlib import Path

import av
import numpy as np
import pytest

import vidinpaint
from tests.propagation.test_passers_by import MASKS, scene
from tests.scenes import pan
from tests.stages.test_layers import AS_GIVEN, street
from vidinpaint.numerics.morphology import dilate


def chroma_error(folder: Path, given: np.ndarray, masks: np.ndarray, thing: np.ndarray, *settings: str) -> float:
    """Codes by which the red chroma of a thing is off at the border of the masks; given: uint8 RGB."""
    clip, result = written(folder / "clip.mkv", given), folder / "result.mkv"
    vidinpaint.inpaint(clip, masks, result, codec="ffv1", grow=0, settings=[*AS_GIVEN, *settings])
    border = dilate(masks, 2) & dilate(~masks, 2) & ~dilate(~thing, 2)
    assert border.sum() > 100
    return float(np.abs(_red(result) - _red(clip))[border[:, ::2, ::2]].mean())


def written(clip: Path, frames: np.ndarray) -> Path:
    with av.open(str(clip), "w") as container:
        stream = container.add_stream("ffv1", 25, width=frames.shape[2], height=frames.shape[1], pix_fmt="yuv420p")
        for frame in frames:
            container.mux(stream.encode(av.VideoFrame.from_ndarray(frame, "rgb24")))
        container.mux(stream.encode(None))
    return clip


def _red(path: Path) -> np.ndarray:
    with av.open(str(path)) as container:
        return np.array([frame.to_ndarray(format="yuv444p")[2, ::2, ::2] for frame in container.decode(video=0)], int)


def eight_bits(frames: np.ndarray) -> np.ndarray:
    return np.rint(255 * frames).astype(np.uint8)


def test_the_grey_around_a_subtitle_does_not_tint_what_it_hid(tmp_path: Path) -> None:
    """A codec blurs chroma as it is done here."""
    water = eight_bits(0.2 * pan(9, 240, 320, 3.0) + np.float32([0.05, 0.35, 0.7]))
    masks = np.zeros(water.shape[:3], bool)
    masks[2:7, 190:206, 60:260] = True
    given = np.where(dilate(masks, 4)[..., None], water + np.int16([8, -2, -10]), water).astype(np.uint8)
    truth, clip = written(tmp_path / "truth.mkv", water), written(tmp_path / "clip.mkv", given)
    vidinpaint.inpaint(clip, masks, tmp_path / "result.mkv", codec="ffv1", grow=0, settings=AS_GIVEN)
    assert (_red(tmp_path / "result.mkv") - _red(truth))[masks[:, ::2, ::2]].mean() < 2


def test_a_sky_with_a_clipped_colour_keeps_it_under_a_subtitle_as_the_exposure_changes(tmp_path: Path) -> None:
    scenery = 0.2 + 0.5 * pan(12, 240, 320, 3.0)
    scenery[:, 170:] = 0.1 * scenery[:, 170:] + np.float32([1.0, 0.6, 0.6])
    frames = eight_bits(np.minimum(scenery * np.linspace(1, 1.1, 12)[:, None, None, None], 1))
    masks = np.zeros(frames.shape[:3], bool)
    masks[:8, 190:206, 60:260] = True
    clip = written(tmp_path / "clip.mkv", frames)
    vidinpaint.inpaint(clip, masks, tmp_path / "result.mkv", codec="ffv1", grow=0, settings=AS_GIVEN)
    assert np.abs(_red(tmp_path / "result.mkv") - _red(clip))[masks[:, ::2, ::2]].mean() < 1.3  # was 2.8


@pytest.mark.slow
def test_somebody_with_a_flow_of_her_own(tmp_path: Path) -> None:
    frames, walker = scene()
    assert chroma_error(tmp_path, eight_bits(frames), MASKS, walker, "layers.on=false") < 4  # was 49


@pytest.mark.slow
def test_somebody_who_is_drawn_as_a_layer(tmp_path: Path) -> None:
    frames, walker, masks = street()
    frames[walker, 0] += 0.5
    assert chroma_error(tmp_path, eight_bits(frames), masks, walker) < 4  # was 26
