"""`Timeline`: the time stamps and the shots of a clip, from one pass over its frames."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.planning.motion import shift
from vidinpaint.planning.shots import find_shots
from vidinpaint.planning.split_screen import SplitScreen
from vidinpaint.planning.spreading import spreading

EVERY = 4  # frames from one `spreading` to the next; it takes time, and changes slowly


@dataclass(frozen=True, eq=False)
class Timeline:
    """The times, shots and camera motion of a clip.

    pts     int64 (T,) in units of time_base seconds
    shots   half-open frame ranges, in order; frames that nobody looked at are in none
    motion  float32 (T,): shift of each frame from the previous one, relative to the height; 0 where it is unknown.
            Every few frames it is the `spreading` instead, where that is more
    picture  the part of the frames between black or plain bars. Default: None, there are none
    field_delays  float32 (T,): time from the even rows of each frame to its odd ones, in frames; see `FieldDelays`.
            Default: None, no frame is interlaced
    split_screens  the shots that are divided into panes, in order. Default: none
    """

    pts: np.ndarray
    time_base: Fraction
    shots: tuple[tuple[int, int], ...]
    motion: np.ndarray
    picture: Box | None = None
    field_delays: np.ndarray | None = None
    split_screens: tuple[SplitScreen, ...] = ()

    def __len__(self) -> int:
        return len(self.pts)

    def between_cuts(self, frame: int) -> tuple[int, int]:
        """The frames of the shot of a frame, and those up to the next shots on each side, which may belong to it."""
        begin = max((stop for _, stop in self.shots if stop <= frame), default=0)
        return begin, min((start for start, _ in self.shots if start > frame), default=len(self))

    def in_bar(self, box: Box) -> bool:
        """Whether all of a box lies in the bars."""
        return self.picture is not None and not self.picture.overlaps(box)


def make_timeline(frames: Iterable[tuple[int, np.ndarray]], time_base: Fraction) -> Timeline:
    """The timeline of frames given as (time stamp, uint8 grey thumbnail (h, w)); holds a few thumbnails at a time."""
    pts: list[int] = []
    motion: list[float] = []

    def thumbnails() -> Iterator[np.ndarray]:
        previous: np.ndarray | None = None
        for stamp, grey in frames:
            pts.append(stamp)
            motion.append(0.0 if previous is None else shift(previous, grey))
            if previous is not None and len(motion) % EVERY == 0:
                motion[-1] = max(motion[-1], spreading(previous, grey))
            previous = grey
            yield grey

    shots = find_shots(thumbnails())
    return Timeline(np.array(pts, np.int64), time_base, shots, np.array(motion, np.float32))


def joined(
    timelines: Sequence[Timeline], parts: Sequence[tuple[int, int]], pts: np.ndarray, time_base: Fraction
) -> Timeline:
    """The timeline of a clip of which only some parts, half-open frame ranges, were looked at; pts: of all frames."""
    motion, delays = np.zeros((2, len(pts)), np.float32)
    shots, screens = [], []
    for timeline, (start, stop) in zip(timelines, parts):
        motion[start:stop] = timeline.motion
        delays[start:stop] = 0 if timeline.field_delays is None else timeline.field_delays
        shots += [(start + first, start + last) for first, last in timeline.shots]
        screens += [replace(one, start=start + one.start, stop=start + one.stop) for one in timeline.split_screens]
    return Timeline(pts, time_base, tuple(shots), motion, None, delays if delays.any() else None, tuple(screens))
