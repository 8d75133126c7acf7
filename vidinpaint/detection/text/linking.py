"""`Linker`: follows lines of text from one sampled frame to the next."""

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.planes import clearest_plane, core, high_frequencies, plane_of
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track
from vidinpaint.numerics.correlation import correlation

ALIKE = 0.45
"""Correlation of high frequencies from which two looks at the same place are the same text. Measured on imposed
subtitles: the same line over another background has 0.48 and more (outlined 0.85), another line there at most 0.16."""
SHARED = 0.4  # of the smaller box, from which two boxes are of the same line
TALLER = 1.4  # times the height of a line, from which a box is of more than this line
WIDER = 2.0  # times the width of a line, from which a taller box is of another line
LONGER = 1.5  # times the width of a line, from which another one at its place may only have a part that looks like it
GAP = 1.5  # heights of a line, up to which two boxes beside one another are of the same line


class Linker:
    """Takes the lines that were found in sampled frames, in order, and joins them to tracks."""

    def __init__(self) -> None:
        self.tracks: list[Track] = []
        self._active: list[tuple[Track, np.ndarray]] = []  # with the high frequencies of the line when last seen
        self._previous = -1
        self._picture = np.empty((0, 0, 3), np.uint8)

    def add(self, frame: int, picture: np.ndarray, found: list[Found]) -> None:
        """picture: the frame, uint8 (H, W, 3) RGB."""
        active, taken = [], []
        found = rows(found)
        for track, before in self._active:
            box = track.box
            matching = [line for line in found if share(line.box, box) >= SHARED and not _covers(line.box, box)]
            same = correlation(_look(picture, box, track.plane), before) >= ALIKE
            if same and all(self._was_there(picture, line.box, track) for line in matching):
                track.last = frame
                for line in matching:
                    if line.box.height < TALLER * box.height:
                        track.box = track.box.union(line.box)
                track.found += (frame,) if matching else ()
                track.confidence = max([track.confidence, *(line.score for line in matching)])
                active.append((track, _look(picture, track.box, track.plane)))
                taken += [id(line) for line in matching]
            else:
                track.before = frame
        for line in found:
            if id(line) not in taken:
                plane = clearest_plane(picture, line.box)
                track = Track(line.box, frame, frame, line.score, self._previous, -1, (frame,), plane)
                self.tracks.append(track)
                active.append((track, _look(picture, line.box, plane)))
        self._active, self._previous, self._picture = active, frame, picture

    def _was_there(self, picture: np.ndarray, line: Box, track: Track) -> bool:
        """Whether a line that is much longer than a track was there before, too: short words may look like parts."""
        looks = (_look(image, line, track.plane) for image in (self._picture, picture))
        return line.width < LONGER * track.box.width or correlation(*looks) >= ALIKE

    def finish(self, frames: int) -> list[Track]:
        """All tracks, in the order in which they appear; frames: how many the clip has."""
        for track, _ in self._active:
            track.before = frames
        kept: list[Track] = []
        for track in self.tracks:
            same = next((other for other in kept if _same(other, track)), None)
            if same is None:
                kept.append(track)
            else:
                same.box = same.box.union(track.box)
                same.found = tuple(sorted({*same.found, *track.found}))
        return kept


def _look(picture: np.ndarray, box: Box, plane: int) -> np.ndarray:
    return high_frequencies(plane_of(picture, plane, box), box.height)[core(box).within(box).slices]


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
    width = min(first.x + first.width, second.x + second.width) - max(first.x, second.x)
    height = min(first.y + first.height, second.y + second.height) - max(first.y, second.y)
    return max(0, width) * max(0, height) / min(first.area, second.area)
