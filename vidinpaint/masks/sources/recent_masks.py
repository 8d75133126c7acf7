"""`RecentMasks`: masks that were read from files are kept, with a bit for each pixel.

Planning, the searches for overlays and shadows, and the windows all read them: each image was decoded up to nine times,
which took a tenth of a run.
"""

from itertools import groupby
from threading import Lock

import numpy as np

from vidinpaint.masks.sources.interface import ReadMasks

MAX_BYTES = 32_000_000  # 620 masks of 854 x 480 pixels, 120 of 1920 x 1080


class RecentMasks:
    """`ReadMasks` of the shape (H, W), which asks another one only for those that it has not read lately."""

    def __init__(self, read: ReadMasks, shape: tuple[int, int]) -> None:
        self._read, self._shape, self._lock = read, shape, Lock()
        self._kept: dict[int, np.ndarray] = {}

    def __call__(self, start: int, stop: int) -> np.ndarray:
        masks = np.empty((stop - start, *self._shape), bool)
        with self._lock:
            for is_kept, run in groupby(range(start, stop), self._kept.__contains__):
                frames = list(run)
                new = () if is_kept else self._read(frames[0], frames[-1] + 1)
                self._kept.update(zip(frames, map(np.packbits, new)))
            for frame, mask in enumerate(masks, start):
                mask[:] = np.unpackbits(self._kept[frame], count=mask.size).view(bool).reshape(mask.shape)
            while len(self._kept) * np.prod(self._shape) > 8 * MAX_BYTES:
                del self._kept[next(iter(self._kept))]
        return masks
