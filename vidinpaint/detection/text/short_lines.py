"""`ShortLines`: subtitles of a word or two, which the detector overlooks in a whole frame.

The other lines tell where subtitles are, and how high; in that place alone it hardly overlooks any. "I..." is too thin
even there, but its dots can be read.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

import cv2
import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.captions import around, same_middle
from vidinpaint.detection.text.overlay import is_centred, is_placed
from vidinpaint.detection.text.probability_map import FindLines, Found
from vidinpaint.detection.text.reading import READER, LineReader
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.titles.ways import SURE
from vidinpaint.weights.catalogue import find as find_weights

CLOSE = 1.0, 0.25  # heights of a line beside its middle square, and above and below it, that are looked at
HEIGHT = 21  # pixels of a line in what the detector gets, which doubles them
DOTS = "..", "…"


def usual_place(tracks: list[Track], footage: Footage) -> Box | None:
    """The square in the middle of most centred lines; None unless they are several, or low in the frame."""
    boxes = [track.box for track in tracks if track.confidence >= SURE and is_centred(track.box, footage)]
    if not boxes:
        return None
    lines = np.array([(box.x + box.width / 2, box.y + box.height / 2, box.height) for box in boxes])
    groups = (np.abs(lines - line).max(1) < line[2] / 2 for line in lines[np.argsort(-lines[:, 1])])
    usual = lines[max(groups, key=np.count_nonzero)]  # of two rows that are always full, the lower one
    x, y, side = np.median(usual, axis=0).tolist()
    place = Box(round(x - side / 2), round(y - side / 2), round(side), round(side))
    is_inside = place.intersection(Box(0, 0, footage.width, footage.height)) == place
    return place if is_inside and (len(usual) > 1 or is_placed(place, footage)) else None


@dataclass(frozen=True)
class ShortLines:
    """place: see `usual_place`."""

    find: FindLines
    place: Box

    def gaps(self, frames: list[int], tracks: list[Track]) -> Iterator[int]:
        """Those of the frames in which no line is at the place."""
        there = by_time([track for track in tracks if same_middle(track.box, self.place)], Track.frames)
        return (frame for frame in frames if not there(frame, frame + 1))

    def lines(self, picture: np.ndarray) -> list[Found]:
        """What is at the place in a picture uint8 (H, W, 3) RGB."""
        near, scale = around(self.place, CLOSE, *picture.shape[1::-1]), HEIGHT / self.place.height
        small = cv2.resize(picture[near.slices], None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)
        found = (line.scaled(1 / scale, near.width, near.height).moved(near.x, near.y) for line in self.find(small))
        return [line for line in found if same_middle(line.box, self.place)] or self._dots(picture)

    def _dots(self, picture: np.ndarray) -> list[Found]:
        margin = self.place.height // 10
        text = self._reader.text(picture[self.place.slices][margin : self.place.height - margin])
        return [Found(self.place, SURE)] if any(dots in text for dots in DOTS) else []

    @cached_property
    def _reader(self) -> LineReader:
        return LineReader(find_weights(READER.method, "", (READER,)))
