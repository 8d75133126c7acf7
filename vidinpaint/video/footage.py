"""`open_footage`: a clip as a search for text and marks reads it."""

from collections.abc import Iterable

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.detection.footage import Footage
from vidinpaint.video.arrays.writer import rgb8
from vidinpaint.video.kept_frames import KeptFrames
from vidinpaint.video.readers import Reader


def open_footage(
    reader: Reader, pts: np.ndarray, shots: tuple[tuple[int, int], ...], kept: Iterable[int] = ()
) -> Footage:
    """The footage of an open reader, whose scan has found the time stamps pts int64 (T,) and the shots.

    kept  frames that will be read again and again, see `KeptFrames`. Default: none
    """
    width, height = reader.info.shown_size
    base, turn = reader.info.time_base, reader.info.turn
    read = KeptFrames(reader, pts, kept).read

    def rgb(start: int, stop: int) -> np.ndarray:
        return np.ascontiguousarray(turn(rgb8(read(start, stop)), rows=1))

    def grey(start: int, stop: int) -> np.ndarray:
        return np.ascontiguousarray(turn(grey8(read(start, stop)), rows=1))

    def warmth(start: int, stop: int) -> np.ndarray:
        return np.ascontiguousarray(turn(warmth8(read(start, stop)), rows=1))

    has_chroma = reader.info.format.kind == "yuv"
    times = tuple((int(stamp) - int(pts[0])) * base for stamp in pts)
    begin = (int(pts[0]) - reader.locate(pts).zero) * base
    return Footage(height, width, times, shots, rgb, grey, begin=begin, warmth=warmth if has_chroma else None)


def grey8(clip: Clip) -> np.ndarray:
    """The luma codes of all frames as uint8 (T, H, W); of RGB, a mean with BT.601 weights."""
    if clip.format.kind == "rgb":
        return np.stack([cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY) for frame in rgb8(clip)])
    return np.asarray(clip.planes[0] >> max(0, clip.format.bits - 8), np.uint8)


def warmth8(clip: Clip) -> np.ndarray:
    """Red chroma less blue chroma of all frames of YUV, as uint8 (T, H, W); 128 is grey."""
    shift, (height, width) = max(0, clip.format.bits - 8), clip.planes[0].shape[1:]
    blue, red = (np.asarray(plane >> shift, np.uint8) for plane in clip.planes[1:3])
    differences = (cv2.addWeighted(one, 1, other, -1, 128) for one, other in zip(red, blue))
    return np.stack([cv2.resize(difference, (width, height)) for difference in differences])
