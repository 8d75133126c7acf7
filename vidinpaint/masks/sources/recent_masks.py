"""`RecentMasks`: masks that were read from files are kept, compressed.

Planning, the searches for overlays and shadows, and the windows all read them: each image was decoded up to nine times,
which took a tenth of a run.
"""

import zlib
from itertools import groupby
from threading import Lock

import numpy as np

from vidinpaint.masks.sources.interface import ReadMasks

MAX_BYTES = 32_000_000  # about ten minutes of subtitles at 1280 x 720


class RecentMasks:
    """`ReadMasks` of the shape (H, W), which asks another one only for those that it has not read lately."""

    def __init__(self, read: ReadMasks, shape: tuple[int, int]) -> None:
        self._read, self._shape, self._lock = read, shape, Lock()
        self._kept: dict[int, bytes] = {}
        self._bytes = 0

    def __call__(self, start: int, stop: int) -> np.ndarray:
        masks = np.empty((stop - start, *self._shape), bool)
        with self._lock:
            for is_kept, run in groupby(range(start, stop), self._kept.__contains__):
                frames = list(run)
                new = () if is_kept else self._read(frames[0], frames[-1] + 1)
                for frame, mask in zip(frames, new):
                    self._kept[frame] = zlib.compress(np.packbits(mask).data, zlib.Z_BEST_SPEED)
                    self._bytes += len(self._kept[frame])
            for frame, mask in enumerate(masks, start):
                bits = np.frombuffer(zlib.decompress(self._kept[frame]), np.uint8)
                mask[:] = np.unpackbits(bits, count=mask.size).view(bool).reshape(mask.shape)
            while self._bytes > MAX_BYTES:
                self._bytes -= len(self._kept.pop(next(iter(self._kept))))
        return masks
