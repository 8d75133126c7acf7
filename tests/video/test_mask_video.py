"""Grey mask videos are read by their luma alone, coloured ones are not."""

from fractions import Fraction
from pathlib import Path
from unittest.mock import Mock, call

import av
import numpy as np
import pytest

from vidinpaint.core.progress import WORTH_A_BAR
from vidinpaint.video.mask_video import MaskVideo
from vidinpaint.video.mask_writer import write_mask_video

RAMP = np.tile(np.arange(256, dtype=np.uint8), (16, 1))


def read_back(picture: np.ndarray, pixel_format: str, folder: Path) -> np.ndarray:
    frame = av.VideoFrame.from_ndarray(picture, "gray" if picture.ndim == 2 else "rgb24")
    with av.open(str(folder / "mask.mkv"), "w") as container:
        stream = container.add_stream("ffv1", rate=25, width=frame.width, height=frame.height, pix_fmt=pixel_format)
        container.mux([*stream.encode(frame), *stream.encode(None)])
    return next(MaskVideo(folder / "mask.mkv").read(0, 1))


@pytest.mark.parametrize("pixel_format", ["gray", "gray16le", "yuv420p", "yuv444p10le"])
def test_grey_levels_come_back(tmp_path: Path, pixel_format: str) -> None:
    grey = read_back(RAMP if "gray" in pixel_format else np.dstack([RAMP] * 3), pixel_format, tmp_path)
    assert grey.shape == RAMP.shape
    np.testing.assert_allclose(grey, RAMP.astype(int), atol=1)


def test_blue_is_not_taken_for_its_dark_luma(tmp_path: Path) -> None:
    assert read_back(np.full((16, 16, 3), (0, 0, 255), np.uint8), "yuv420p", tmp_path)[..., 2].min() > 240


@pytest.mark.parametrize(("count", "shown"), [(3, 0), (WORTH_A_BAR, WORTH_A_BAR)])
def test_the_scan_of_a_long_one_shows_progress(tmp_path: Path, count: int, shown: int) -> None:
    progress = Mock()
    write_mask_video(tmp_path / "mask.mkv", np.ones((count, 16, 16), bool), np.arange(count), Fraction(1, 25))
    assert len(MaskVideo(tmp_path / "mask.mkv", progress).times) == count
    assert progress.advance.call_count == shown
    assert progress.begin.call_args == (call("scan masks", count) if shown else None)
