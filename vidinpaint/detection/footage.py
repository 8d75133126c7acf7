"""`Footage`: the clip as a search for text or marks sees it."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from fractions import Fraction

import numpy as np

from vidinpaint.detection.detection import Detection

ReadFrames = Callable[[int, int], np.ndarray]
SAMPLES = 120  # frames; bounds memory and time for clips of hours, and are 12 a second of a clip of 10 seconds


def sample_frames(start: int, stop: int, count: int = SAMPLES) -> np.ndarray:
    """int64 (n,), increasing: at most so many of the frames start:stop at equal distances, the first and the last."""
    return start + np.unique(np.linspace(0, stop - start - 1, min(stop - start, count)).round().astype(np.int64))


@dataclass(frozen=True)
class Footage:
    """A clip, frame by frame; nothing is read before it is asked for. Ranges of frames are half-open.

    height, width  pixels of the clip as players show it
    times          seconds of each frame after the first one, increasing; as many as there are frames
    shots          frame ranges without a cut, in order and without gaps
    rgb            rgb(start, stop): uint8 (stop - start, H, W, 3) RGB
    grey           grey(start, stop): uint8 (stop - start, H, W), luma; much cheaper than `rgb`
    first          number of the first frame in the whole footage, of which this may be a part. Default: 0
    begin          seconds at which a player shows the first frame. Default: 0
    warmth         warmth(start, stop): uint8 (stop - start, H, W), red chroma less blue chroma, 128 where it is grey;
                   cheaper than `rgb`. Default: None, only `rgb` tells
    progress       called with the number of frames that a pass over the clip has got further; all passes of a search
                   add up to about its length, see `for_step`
    known          what other masks have found in it already, and stays at its place. Default: nothing

    Reading frames in order is cheap; a jump costs the decoding from the keyframe before.
    """

    height: int
    width: int
    times: tuple[Fraction, ...]
    shots: tuple[tuple[int, int], ...]
    rgb: ReadFrames
    grey: ReadFrames
    progress: Callable[[float], None] = lambda _: None
    begin: Fraction = Fraction(0)
    first: int = 0
    warmth: ReadFrames | None = None
    known: tuple[Detection, ...] = ()

    def __len__(self) -> int:
        return len(self.times)

    def frames_in(self, seconds: float) -> int:
        """How many frames last so long, at the mean rate."""
        return round(seconds * (len(self) - 1) / (self.times[-1] or 1))

    def spread(self, start: int, stop: int, count: int) -> list[int]:
        """At most so many frames from all over start:stop, increasing.

        If enough of the whole footage's `sample_frames` lie there, they are among these, which may have been kept.
        """
        samples = sample_frames(0, len(self))
        inside = samples[(samples >= start) & (samples < stop)]
        frames = (
            inside[sample_frames(0, len(inside), count)] if len(inside) >= count else sample_frames(start, stop, count)
        )
        return list(map(int, frames))

    def has_cut(self, start: int, stop: int) -> bool:
        """Whether the frames start:stop are of more than one shot."""
        return any(start < cut < stop for cut, _ in self.shots)

    def for_step(self, share: float) -> "Footage":
        """The same, for a step that takes about this share of a search, 0 to 1: its progress counts for so much."""
        return replace(self, progress=lambda frames: self.progress(share * frames))

    def cut(self, start: int, stop: int) -> "Footage":
        """The frames start:stop, counted from 0; nothing is `known` of them."""
        shots = [(max(first, start) - start, min(last, stop) - start) for first, last in self.shots]
        return replace(
            self,
            begin=self.begin + self.times[start],
            first=self.first + start,
            times=tuple(time - self.times[start] for time in self.times[start:stop]),
            shots=tuple((first, last) for first, last in shots if first < last),
            rgb=_from(start, self.rgb),
            grey=_from(start, self.grey),
            warmth=self.warmth and _from(start, self.warmth),
            known=(),
        )


def _from(start: int, read: ReadFrames) -> ReadFrames:
    """Reads frames by their numbers after the frame `start`."""
    return lambda first, last: read(first + start, last + start)
