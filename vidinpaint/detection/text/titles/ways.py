"""`ways_of`: a line that moves is another track in nearly every sampled frame; their boxes tell which go together."""

from dataclasses import dataclass
from functools import reduce

import cv2
import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.captions import around
from vidinpaint.detection.text.linking import TALLER, share
from vidinpaint.detection.text.samples import Track
from vidinpaint.numerics.affine import from_blocks, translation

SURE, WIDE = 0.85, 2.5  # score of the detector, and width in heights, of a line that is worth following
SAMPLES = 3  # frames in which it was found, at least
LONGEST, FARTHEST = 10.0, 6.0  # seconds of a way, and heights that its line moves; a longer one is divided
AT_ONCE = 4  # ways
FADE = 0.6  # seconds beyond the sampled frames without the line, in which it may still be faint
ROOM = 3.0, 2.0  # heights of the line beside its boxes, and above and below them, in which it may be
TALLEST = 56  # pixels: larger lines are scaled down to it, because all frames of a way are in memory


@dataclass(frozen=True)
class Way:
    """Tracks that follow one another at about one place; they may be of several lines.

    frames  in which these may be, and some without them
    place   the part of the frame in which they may be
    step    pixels of the frame from one pixel of its `picture` to the next, at least 1
    """

    tracks: list[Track]
    frames: range
    place: Box
    step: float

    @classmethod
    def of(cls, tracks: list[Track], footage: Footage) -> "Way":
        """tracks: in order, at least one."""
        beyond = footage.frames_in(FADE)
        frames = range(max(0, tracks[0].after - beyond), min(len(footage), tracks[-1].before + beyond + 1))
        place = reduce(Box.union, (around(track.box, ROOM, footage.width, footage.height) for track in tracks))
        return cls(tracks, frames, place, max(1, max(map(_height, tracks)) / TALLEST))

    @property
    def plane(self) -> int:
        """That of the picture which shows its lines best."""
        return middle_one(self.tracks).plane

    def picture(self, grey: np.ndarray) -> np.ndarray:
        """uint8 (h, w): its place in a frame uint8 (H, W)."""
        scale = 1 / self.step
        return cv2.resize(grey[self.place.slices], None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)

    def in_picture(self, box: Box) -> Box:
        """A box of the frame that lies in its place."""
        box = box.within(self.place)
        return Box(*(int(pixels / self.step) for pixels in (box.x, box.y, box.width, box.height)))

    @property
    def to_frame(self) -> np.ndarray:
        """float64 (3, 3): the map from its picture."""
        return np.asarray(translation(self.place.x, self.place.y) @ from_blocks(self.step))


def middle_one(tracks: list[Track]) -> Track:
    """That of the middle one of all frames in which they were found; there a line has faded in, and is complete."""
    of_frames = [track for track in tracks for _ in track.found]
    return of_frames[len(of_frames) // 2]


def ways_of(tracks: list[Track], footage: Footage) -> list[Way]:
    """The ways that are seen long and clearly enough to be those of titles."""
    ways: list[list[Track]] = []
    going: list[list[Track]] = []
    for track in sorted((one for one in tracks if _is_clear(one) and _fits([one], footage)), key=Track.frames):
        going = [way for way in going if way[-1].last >= track.after]
        if before := [way for way in going if _goes_on(way[-1], track) and _fits([*way, track], footage)]:
            max(before, key=lambda way: share(way[-1].box, track.box)).append(track)
        else:
            ways.append([track])
            going.append(ways[-1])
    return _tallest([Way.of(way, footage) for way in ways if sum(len(track.found) for track in way) >= SAMPLES])


def _fits(tracks: list[Track], footage: Footage) -> bool:
    """Whether they are near enough to each other, in time and place, for their pictures to be held in memory."""
    _, line = middle_one(tracks).in_the_middle()
    all_of_it = reduce(Box.union, (track.box for track in tracks))
    is_near = max(all_of_it.width - line.width, all_of_it.height - line.height) <= FARTHEST * line.height
    return is_near and tracks[-1].last - tracks[0].first <= footage.frames_in(LONGEST)


def _tallest(ways: list[Way]) -> list[Way]:
    """Without those that are seen together with many taller ones: a page or a street is full of text that moves."""
    ranked = sorted(ways, key=lambda way: -_height(middle_one(way.tracks)))
    during = by_time(list(enumerate(ranked)), lambda item: (item[1].tracks[0].first, item[1].tracks[-1].last + 1))

    def taller(rank: int, way: Way) -> int:
        frame, _ = middle_one(way.tracks).in_the_middle()
        return sum(other < rank for other, _ in during(frame, frame + 1))

    return [way for rank, way in enumerate(ranked) if taller(rank, way) < AT_ONCE]


def _height(track: Track) -> int:
    return track.in_the_middle()[1].height


def _is_clear(track: Track) -> bool:
    return track.confidence >= SURE and track.box.width >= WIDE * _height(track)


def _goes_on(earlier: Track, later: Track) -> bool:
    lower, taller = sorted(map(_height, (earlier, later)))
    return earlier.last == later.after and earlier.box.overlaps(later.box) and taller < TALLER * lower
