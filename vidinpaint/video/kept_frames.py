"""`KeptFrames`: single frames that several steps look at are decoded once.

To read a few dozen frames from all over a clip takes nearly as long as to read all: each needs those before it.
"""

from collections.abc import Iterable

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.machine_memory import free_memory
from vidinpaint.video.info import VideoInfo
from vidinpaint.video.readers import Reader

MAX_KEPT, FREE_SHARE = 450e6, 0.25  # bytes of frames, which are ten seconds of 720 lines; and of the free memory


def room_for_frames(info: VideoInfo) -> int:
    """How many frames of a clip may be kept now."""
    return int(
        min(MAX_KEPT, FREE_SHARE * free_memory() or MAX_KEPT) // info.format.frame_bytes(info.height, info.width)
    )


class KeptFrames:
    """Reads the frames of an open reader, whose scan has found the time stamps pts int64 (T,).

    wanted  numbers of the frames that are kept once they have been read alone; the first ones, if there is no room for
            all. Default: none
    """

    def __init__(self, reader: Reader, pts: np.ndarray, wanted: Iterable[int] = ()) -> None:
        self._reader, self._pts = reader, pts
        self._wanted = set(sorted(set(wanted))[: room_for_frames(reader.info)])
        self._kept: dict[int, Clip] = {}

    def read(self, start: int, stop: int) -> Clip:
        """The frames start:stop; they must not be changed."""
        if stop != start + 1 or start not in self._wanted:
            return self._reader.read(self._pts, start, stop)
        if start not in self._kept:
            self._kept[start] = self._reader.read(self._pts, start, stop)
        return self._kept[start]
