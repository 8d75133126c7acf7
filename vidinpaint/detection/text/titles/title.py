"""`Title`: a line as it is seen along its course. There it rests, and its time and its letters are found as usual."""

from dataclasses import dataclass

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.edges import LetterEdges
from vidinpaint.detection.text.animated.runs import in_runs, joined
from vidinpaint.detection.text.glyphs import Glyphs
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.titles.ways import Way
from vidinpaint.numerics.affine import mapped, seen_through, translation
from vidinpaint.numerics.morphology import dilate

SLACK = 1  # pixels of the look by which a letter may be beside its place
FAINT = 1  # frames before and after its time that are masked, too: where it is faintest, its place is only a guess


@dataclass(frozen=True, eq=False)
class Title:
    """A line that may be a title.

    look    along its course, in all frames of the way
    maps    float64 (T, 3, 3): from the pixels of the look to the way's picture in each of them
    shown   the frames that show it
    glyphs  its pixels in the look
    box     in the frame from which it was followed, as the detector draws it
    """

    way: Way
    look: Look
    maps: np.ndarray
    shown: range
    glyphs: Glyphs
    box: Box

    def to_frame(self, frame: int) -> np.ndarray:
        """float64 (3, 3): the map from the look to one of the way's frames."""
        return np.asarray(self.way.to_frame @ self.maps[frame - self.way.frames.start])

    def corners(self, frame: int) -> np.ndarray:
        """float64 (2, 2): the upper left and the lower right corner of its box in one of the way's frames, as x, y."""
        own = self.look.track.box.within(self.look.box)
        return mapped(self.to_frame(frame), np.array([[own.x, own.y], [own.x + own.width, own.y + own.height]]))

    def is_at(self, frame: int, box: Box) -> bool:
        """Whether it is what was found in a box of a frame."""
        if frame not in self.shown:
            return False
        x, y = self.corners(frame).mean(0)
        return box.y <= y <= box.y + box.height and abs(box.x + box.width / 2 - x) < self.box.width / 2

    def captions(self) -> list[Caption]:
        """With a mask for each frame; several for one that is very long or very fast."""
        shown, frames = self.shown, self.way.frames
        masked = range(max(frames.start, shown.start - FAINT), min(frames.stop, shown.stop + FAINT))
        lines = map(joined, in_runs(filter(None, map(self._in_frame, masked))))
        edges = LetterEdges.of(self.glyphs.statistics.level, self.glyphs.mask)
        return [Caption(line, self.box, edges) for line in lines]

    def _in_frame(self, frame: int) -> Detection | None:
        place = self.way.place
        back = np.linalg.inv(self.to_frame(frame)) @ translation(place.x, place.y)
        mask = seen_through(back, dilate(self.glyphs.mask, SLACK), (place.height, place.width))
        if not mask.any():
            return None
        return Detection("text", frame, frame + 1, *trimmed(place, mask), self.look.track.confidence)
