"""`gather`: parts of many frames for many lines, each handed over as soon as it is complete.

A film has thousands of lines. Only those that are shown at the same time are held in memory.
"""

from collections import deque
from collections.abc import Callable, Iterator, Sequence

import numpy as np

from vidinpaint.detection.footage import Footage, ReadFrames

CHUNK = 16  # frames that are read at a time


def gather(
    footage: Footage,
    wanted: Sequence[Sequence[int]],
    part: Callable[[int, int, np.ndarray], np.ndarray],
    watch: Callable[[int, np.ndarray], None] = lambda _start, _grey: None,
    later: int = 0,
    rgb: bool = False,
) -> Iterator[tuple[int, np.ndarray]]:
    """Reads the clip once, in order; yields (number of the line, its parts uint8 (n, h, w)) in the order of completion.

    wanted  the frames of each line, increasing, at least one
    part    part(line, frame, grey): a part uint8 (h, w) of the luma uint8 (H, W) of a frame
    watch   watch(start, grey): called with all frames that are read, uint8 (n, H, W) from `start` on
    later   frames behind the last wanted one that are read before a line is handed over. Default: 0
    rgb     whether frames are uint8 (H, W, 3) RGB instead; parts may have any one shape. Default: False
    """
    waiting = deque(sorted(range(len(wanted)), key=lambda line: wanted[line][0]))
    held: dict[int, list[np.ndarray]] = {}
    for start in range(0, len(footage), CHUNK):
        stop = min(start + CHUNK, len(footage))
        while waiting and wanted[waiting[0]][0] < stop:
            held[waiting.popleft()] = []
        if any(start <= frame < stop for line in held for frame in wanted[line]):
            grey = (footage.rgb if rgb else footage.grey)(start, stop)
            watch(start, grey)
            for line, parts in held.items():
                parts += [part(line, frame, grey[frame - start]) for frame in wanted[line] if start <= frame < stop]
        footage.progress(stop - start)
        for line in [line for line in held if wanted[line][-1] + later < stop or stop == len(footage)]:
            yield line, np.stack(held.pop(line))


def wanted_frames(
    footage: Footage, read: ReadFrames, wanted: Callable[[int, int], bool]
) -> Iterator[tuple[int, np.ndarray]]:
    """Number and picture of each frame in those ranges of `CHUNK` frames for which wanted(start, stop)."""
    for start in range(0, len(footage), CHUNK):
        stop = min(start + CHUNK, len(footage))
        if wanted(start, stop):
            yield from enumerate(read(start, stop), start)
        footage.progress(stop - start)
