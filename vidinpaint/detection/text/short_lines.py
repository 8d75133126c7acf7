"""`ShortLines`: subtitles of a word or two, which the detector overlooks in a whole frame.

The other lines tell where subtitles are, and how high; in that place alone it overlooks fewer. "I..." or "it." are too
thin even there, but they can be read.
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
ONE, SEVERAL = 0.95, 0.55
"""Mean probability from which so many characters are text. Of 3700 squares of real clips, 564 were read as something;
six reach it, five of them in clips with a written mark."""
NEXT_ROW = 0.5, 1.6  # heights of a line between the middles of two rows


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


def gaps(frames: list[int], tracks: list[Track], footage: Footage) -> Iterator[tuple[int, Box]]:
    """Frames with a place at which they have no line: the `usual_place` or, if one is there, that in the next row."""
    first = usual_place(tracks, footage)
    if first is None:
        return
    second = usual_place([track for track in tracks if _is_in_next_row(track.box, first)], footage)
    during = by_time(tracks, Track.frames)
    for frame in frames:
        boxes = [track.box for track in during(frame, frame + 1)]
        free = (place for place in (first, second) if place and not any(same_middle(box, place) for box in boxes))
        if place := next(free, None):
            yield frame, place


def _is_in_next_row(line: Box, place: Box) -> bool:
    apart = abs(line.y + line.height / 2 - place.y - place.height / 2)
    return NEXT_ROW[0] < apart / place.height < NEXT_ROW[1]


@dataclass(frozen=True)
class ShortLines:
    """Looks closely at one place of a picture."""

    find: FindLines

    def lines(self, picture: np.ndarray, place: Box) -> list[Found]:
        """What a picture uint8 (H, W, 3) RGB has at a place, see `gaps`."""
        near, scale = around(place, CLOSE, *picture.shape[1::-1]), HEIGHT / place.height
        small = cv2.resize(picture[near.slices], None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)
        found = (line.scaled(1 / scale, near.width, near.height).moved(near.x, near.y) for line in self.find(small))
        return [line for line in found if same_middle(line.box, place)] or self._read(picture, place)

    def _read(self, picture: np.ndarray, place: Box) -> list[Found]:
        margin = place.height // 10
        read = self._reader.characters(picture[place.slices][margin : place.height - margin])
        text = "".join(character.sign for character in read).strip()
        least = ONE if len(text) == 1 else SEVERAL
        is_sure = bool(text) and np.mean([character.probability for character in read]) >= least
        return [Found(place, SURE)] if is_sure or any(dots in text for dots in DOTS) else []

    @cached_property
    def _reader(self) -> LineReader:
        return LineReader(find_weights(READER.method, "", (READER,)))
