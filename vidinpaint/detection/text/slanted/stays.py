"""`stays_among`: the slanted lines that several sampled frames show at one place."""

from collections.abc import Mapping
from dataclasses import astuple, dataclass

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.slanted.slant import Slant

SHORTEST = 2.0  # heights of a line; the angle of a shorter one is chance
ASIDE = 0.25  # heights of a line, by which the detector's middle of it varies across it
PARALLEL = 5.0  # degrees by which its angle varies
MISSED = 3  # sampled frames in a row in which it may be overlooked


@dataclass(eq=False)
class Stay:
    """What the detector found of one line, or of lines that follow one another at its place; by frame, in order."""

    found: list[tuple[int, Found, Slant]]

    @property
    def slant(self) -> Slant:
        """As it usually is."""
        return Slant(*np.median([astuple(slant) for _, _, slant in self.found], axis=0).tolist())

    def frames(self) -> Range:
        """From the first sampled frame that shows it to the last one."""
        return self.found[0][0], self.found[-1][0] + 1

    def track(self) -> Track:
        """The same by its upright boxes."""
        boxes, (start, stop) = {frame: line.box for frame, line, _ in self.found}, self.frames()
        score = max(line.score for _, line, _ in self.found)
        return Track(boxes[start], start, stop - 1, score, start - 1, stop, tuple(boxes), boxes=boxes)


def stays_among(lines: Mapping[int, list[Found]]) -> list[Stay]:
    """In the order in which they appear. lines: those of each sampled frame; level ones are passed over."""
    frames = sorted(lines)
    stays: list[Stay] = []
    recent: list[Stay] = []
    for number, frame in enumerate(frames):
        recent = [stay for stay in recent if stay.frames()[1] > frames[max(0, number - MISSED - 1)]]
        for line in lines[frame]:
            if line.slant is None or line.slant.length < SHORTEST * line.slant.height:
                continue
            same = next((stay for stay in recent if _is_at(line.slant, stay.found[0][2])), None)
            if same is None:
                recent.append(same := Stay([]))
                stays.append(same)
            same.found.append((frame, line, line.slant))
    return [stay for stay in stays if stay.found[0][0] < stay.found[-1][0]]


def _is_at(line: Slant, place: Slant) -> bool:
    along, across = place.offset(line)
    in_line = along < max(line.length, place.length) / 2 and across < ASIDE * place.height
    return in_line and abs(line.degrees - place.degrees) < PARALLEL
