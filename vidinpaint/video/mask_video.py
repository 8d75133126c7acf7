"""Mask videos and frames of the clip, as `vidinpaint.masks` reads them."""

from collections.abc import Iterator
from pathlib import Path
from threading import Lock

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.progress import WORTH_A_BAR, Progress, SilentProgress
from vidinpaint.core.window import Box
from vidinpaint.video.arrays.writer import rgb8
from vidinpaint.video.pixels.colour import luma_from_planes
from vidinpaint.video.readers import Reader, open_reader


class MaskVideo:
    """A video as upright frames, as `vidinpaint.masks.sources.interface.MaskVideo` requires. Raises `ClipError`."""

    def __init__(self, path: Path, progress: Progress | None = None) -> None:
        """progress: shows the scan of a long video. Default: nothing does."""
        self._reader = open_reader(path)
        self._lock = Lock()  # one thread reads windows ahead while others read the masks of reference frames
        base, count = self._reader.info.time_base, len(self._reader.stamps())
        progress = progress if progress and count >= WORTH_A_BAR else SilentProgress()
        progress.begin("scan masks", count)
        self._pts = np.fromiter(_scanned_stamps(self._reader, progress), np.int64)
        self.times = [(int(pts) - int(self._pts[0])) * base for pts in self._pts]
        """Presentation time of each frame, in seconds after the first."""

    def read(self, start: int, stop: int) -> Iterator[np.ndarray]:
        """Each of the frames start:stop as uint8 (H, W, 3) RGB; (H, W, 4) RGBA with opacity, (H, W) if it is grey."""
        with self._lock:
            clip = self._reader.read(self._pts, start, stop)
        for t in range(start, stop):
            frame = clip.cut(t, t + 1)
            image = _luma8(frame)[0] if _is_grey(frame) else rgb8(frame)[0]
            if clip.format.alpha:
                image = np.dstack([image, _eight_bit(frame.planes[-1][0], clip.format.bits)])
            yield np.ascontiguousarray(self._reader.info.turn(image))


def _scanned_stamps(reader: Reader, progress: Progress) -> Iterator[int]:
    for scanned in reader.scan():
        progress.advance(1)
        yield scanned.pts


def _is_grey(clip: Clip) -> bool:
    """Whether its luma tells all, as that of most masks does; RGB takes several times as long."""
    if clip.format.kind == "rgb" or clip.format.alpha:
        return False
    return all((chroma == 1 << (clip.format.bits - 1)).all() for chroma in clip.planes[1:])


def _luma8(clip: Clip) -> np.ndarray:
    """uint8 (T, H, W), in the full range."""
    luma = luma_from_planes(clip, Box(0, 0, clip.width, clip.height))
    return np.stack([cv2.convertScaleAbs(one, alpha=255) for one in luma])


def _eight_bit(opacity: np.ndarray, bits: int) -> np.ndarray:
    return (opacity >> (bits - 8)).astype(np.uint8)


class ClipFrames:
    """The frames of a clip, for masks that depend on them; has its own reader, opened at the first call."""

    def __init__(self, reader: Reader, pts: np.ndarray) -> None:
        self._source, self._pts = reader, pts
        self._reader: Reader | None = None
        self._lock = Lock()  # as in `MaskVideo`

    def __call__(self, start: int, stop: int) -> np.ndarray:
        """uint8 (stop - start, H, W, 3) RGB: frames start:stop, as players show them."""
        return self._source.info.turn(rgb8(self._read(start, stop)), rows=1)

    def grey(self, start: int, stop: int) -> np.ndarray:
        """uint8 (stop - start, H, W): the luma of the frames start:stop, as they are stored."""
        return _luma8(self._read(start, stop))

    def _read(self, start: int, stop: int) -> Clip:
        with self._lock:
            self._reader = self._reader or self._source.reopen()
            return self._reader.read(self._pts, start, stop)
