"""`Linker`: follows lines of text from one sampled frame to the next."""

from vidinpaint.core.window import Box
from vidinpaint.detection.text.comparisons import Comparisons
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track

ALIKE = 0.45
"""Correlation of high frequencies from which two looks at the same place are the same text. Measured on imposed
subtitles: the same line over another background has 0.48 and more (outlined 0.85), another line there at most 0.16."""
SHARED = 0.4  # of the smaller box, from which two boxes are of the same line
SAME = 0.5  # of the smaller box, from which two boxes are of the same line, found twice
TALLER = 1.4  # times the height of a line, from which a box is of more than this line
WIDER = 2.0  # times the width of a line, from which a taller box is of another line
LONGER = 1.5  # times the width of a line, from which another one at its place may only have a part that looks like it
GAP = 1.5  # heights of a line, up to which two boxes beside one another are of the same line


class Linker:
    """Takes the lines that were found in sampled frames, in order, and joins them to tracks."""

    def __init__(self, comparisons: Comparisons) -> None:
        self.tracks: list[Track] = []
        self._comparisons = comparisons
        self._active: list[Track] = []
        self._previous = -1

    def add(self, frame: int, found: list[Found]) -> None:
        """The lines of the next sampled frame."""
        active, taken = [], []
        found = rows(found)
        for track in self._active:
            box = track.box
            matching = [line for line in found if share(line.box, box) >= SHARED and not _covers(line.box, box)]
            if self._stays(track, frame, matching):
                track.last = frame
                for line in matching:
                    if line.box.height < TALLER * box.height:
                        track.box = track.box.union(line.box)
                        track.boxes[frame] = track.boxes.get(frame, line.box).union(line.box)
                track.found += (frame,) if matching else ()
                track.confidence = max([track.confidence, *(line.score for line in matching)])
                active.append(track)
                taken += [id(line) for line in matching]
            else:
                track.before = frame
        for line in found:
            if id(line) not in taken:
                plane = self._comparisons.plane(frame, line.box)
                active.append(Track(line.box, frame, frame, line.score, self._previous, -1, (frame,), plane))
                active[-1].boxes[frame] = line.box
                self.tracks.append(active[-1])
        self._active, self._previous = active, frame

    def _stays(self, track: Track, frame: int, matching: list[Found]) -> bool:
        """Whether it looks as before, and so do much longer lines at its place: short words may look like parts."""
        boxes = [track.box, *(line.box for line in matching if line.box.width >= LONGER * track.box.width)]
        return all(self._comparisons.likeness(self._previous, frame, box, track.plane) >= ALIKE for box in boxes)

    def finish(self, frames: int) -> list[Track]:
        """All tracks, in the order in which they appear; frames: how many the clip has."""
        for track in self._active:
            track.before = frames
        kept: list[Track] = []
        shown: list[Track] = []
        for track in self.tracks:
            shown = [other for other in shown if other.last >= track.first]
            same = next((other for other in shown if _same(other, track)), None)
            if same is None:
                kept.append(track)
                shown.append(track)
            else:
                same.box = same.box.union(track.box)
                same.found = tuple(sorted({*same.found, *track.found}))
        return kept


def _same(first: Track, second: Track) -> bool:
    """Whether two tracks are of one line, whose parts were found separately in some frames."""
    together = min(first.last, second.last) - max(first.first, second.first) + 1
    longer = max(first.last - first.first, second.last - second.first) + 1
    lower, taller = sorted((first.box.height, second.box.height))
    return share(first.box, second.box) >= SHARED and together >= 0.7 * longer and taller < TALLER * lower


def rows(found: list[Found]) -> list[Found]:
    """The lines, with the parts of a line that were found one beside the other joined."""
    joined: list[Found] = []
    for line in sorted(found, key=lambda line: line.box.x):
        for index, left in enumerate(joined):
            if _continues(left.box, line.box):
                joined[index] = Found(left.box.union(line.box), max(left.score, line.score))
                break
        else:
            joined.append(line)
    return joined


def _covers(line: Box, other: Box) -> bool:
    """Whether a line is another one than that in a much smaller box, such as a subtitle over a logo."""
    return line.height >= TALLER * other.height and line.width > WIDER * other.width


def _continues(left: Box, right: Box) -> bool:
    """Whether a box continues the line of another one that begins further left."""
    height, taller = sorted((left.height, right.height))
    level = abs(left.y + left.height / 2 - right.y - right.height / 2) < 0.3 * height
    return level and taller < TALLER * height and right.x - left.x - left.width < GAP * height


def share(first: Box, second: Box) -> float:
    """The part of the smaller of two boxes that the other one covers, 0 to 1."""
    return covered(first, second) if first.area < second.area else covered(second, first)


def covered(box: Box, by: Box) -> float:
    """The part of a box that another one covers, 0 to 1."""
    width = min(box.x + box.width, by.x + by.width) - max(box.x, by.x)
    height = min(box.y + box.height, by.y + by.height) - max(box.y, by.y)
    return max(0, width) * max(0, height) / box.area
