"""`sampled`: the frames in which text is looked for; `Track`: a line of text seen in several of them."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from fractions import Fraction

from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.planes import LUMA

INTERVAL = Fraction(2, 5)
"""Seconds between sampled frames: few subtitles are shown for less than twice that, and fades last about as long."""


@dataclass(eq=False)
class Track:
    """A line of text in the sampled frames first to last.

    box            around all that was found of it
    confidence     the highest score of the detector
    after, before  the nearest sampled frames that do not show it: after < first, last < before; where there are none,
                   -1 and the number of frames
    found          the sampled frames in which the detector found it, increasing
    plane          the plane of the picture that shows it best, see `clearest_plane`. Default: luma
    boxes          by frame, what was found of it there; one that moves slowly is smaller than `box`. Default: none
    """

    box: Box
    first: int
    last: int
    confidence: float
    after: int
    before: int
    found: tuple[int, ...]
    plane: int = LUMA
    boxes: dict[int, Box] = field(default_factory=dict)

    def in_the_middle(self) -> tuple[int, Box]:
        """The middle one of the frames in which it was found, and its box there."""
        frame = self.found[len(self.found) // 2]
        return frame, self.boxes.get(frame, self.box)

    def frames(self) -> Range:
        """From the first sampled frame that shows it to the last one."""
        return self.first, self.last + 1

    def beside(self, start: int, stop: int) -> list["Track"]:
        """What else was found, if only the frames start:stop show one line: another one before it, and one behind it.

        On a still camera, lines of little contrast that follow one another are taken for one.
        """
        earlier = tuple(frame for frame in self.found if frame < start)
        later = tuple(frame for frame in self.found if frame >= stop)
        if len(earlier) + len(later) == len(self.found):
            return []
        tracks = []
        if earlier:
            tracks.append(replace(self, first=earlier[0], last=earlier[-1], before=start, found=earlier))
        if later:
            tracks.append(replace(self, first=later[0], last=later[-1], after=stop - 1, found=later))
        return tracks


def sampled(footage: Footage) -> list[int]:
    """Frame numbers, increasing: about every `INTERVAL`, and the first and last frame of each shot."""
    frames: set[int] = set()
    for start, stop in footage.shots:
        frames |= {start, stop - 1}
        frames |= set(_spaced(footage.times, start, stop))
    return sorted(frames)


def _spaced(times: tuple[Fraction, ...], start: int, stop: int) -> Iterable[int]:
    due = times[start]
    for frame in range(start, stop):
        if times[frame] >= due:
            yield frame
            due = times[frame] + INTERVAL
