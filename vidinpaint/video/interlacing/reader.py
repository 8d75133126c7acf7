"""`deinterlacing`: a reader whose frames each show one moment."""

from collections.abc import Callable, Iterator
from typing import Self

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.video.info import SourceRange, VideoInfo
from vidinpaint.video.interlacing.deinterlace import deinterlaced
from vidinpaint.video.readers import Reader, ScannedFrame

ReadMasks = Callable[[int, int], np.ndarray]


def deinterlacing(reader: Reader, delays: np.ndarray | None, masks: ReadMasks) -> Reader:
    """See `deinterlaced`.

    delays  of all frames; for None, the result is the reader itself
    masks   gives those of the frames start:stop
    """
    return reader if delays is None else _Deinterlacing(reader, delays, masks)


class _Deinterlacing:
    """See `Reader`; only `read` differs from the reader that it wraps."""

    def __init__(self, reader: Reader, delays: np.ndarray, masks: ReadMasks) -> None:
        self._reader, self._delays, self._masks = reader, delays, masks
        self.start, self.end = reader.start, reader.end

    def read(self, pts: np.ndarray, start: int, stop: int) -> Clip:
        if not self._delays[start:stop].any():
            return self._reader.read(pts, start, stop)
        first, last = max(0, start - 1), min(len(pts), stop + 1)
        frames = self._reader.read(pts, first, last)
        return deinterlaced(frames, self._delays[first:last], self._masks(first, last)).cut(start, stop)

    @property
    def info(self) -> VideoInfo:
        return self._reader.info

    def scan(self, side: int = 72) -> Iterator[ScannedFrame]:
        return self._reader.scan(side)

    def forget_before(self, index: int) -> None:
        self._reader.forget_before(index - 1)

    def locate(self, pts: np.ndarray) -> SourceRange:
        return self._reader.locate(pts)

    def stamps(self) -> np.ndarray:
        return self._reader.stamps()

    def reopen(self) -> Reader:
        return _Deinterlacing(self._reader.reopen(), self._delays, self._masks)

    def close(self) -> None:
        self._reader.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
