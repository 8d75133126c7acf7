"""`View`: a part of a clip, turned so that some slanted lines are level in its middle."""

import math
from collections.abc import Sequence
from dataclasses import dataclass, replace

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, packed, trimmed
from vidinpaint.detection.footage import Footage, ReadFrames
from vidinpaint.detection.text.overlay import Place, is_centred, is_on_page
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.slanted.slant import Slant

UPRIGHT = 2.5  # degrees by which the detector's angle of a column is wrong; columns are turned without blur
ABOVE = 2.5  # heights of a line above and below it: background, and room for a panel
BESIDE = 6.0  # the same at its ends, where the detector may have missed words while they were slanted
TOUCHED = 0.25  # part of a pixel of the frame, from which a turned mask holds it


@dataclass(frozen=True, eq=False)
class View:
    """The frames start:stop, in width x height pixels.

    turn   float64 (2, 3): from (x, y, 1) in the frame to (x, y) in the view
    lines  where the lines are in the view
    """

    start: int
    stop: int
    width: int
    height: int
    turn: np.ndarray
    lines: Box

    @classmethod
    def of(cls, slants: Sequence[Slant], start: int, stop: int) -> "View":
        """Of lines that are nearly parallel."""
        degrees = float(np.average([one.degrees for one in slants], weights=[one.length**2 for one in slants]))
        turn = cv2.getRotationMatrix2D((0, 0), 90 if abs(degrees - 90) < UPRIGHT else degrees, 1)
        block = _around(np.concatenate([one.corners() for one in slants]), turn)
        left, top = (math.ceil(heights * max(one.height for one in slants)) for heights in (BESIDE, ABOVE))
        turn[:, 2] = left - block.x, top - block.y
        lines = Box(left, top, block.width, block.height)
        return cls(start, stop, block.width + 2 * left, block.height + 2 * top, turn, lines)

    def footage(self, whole: Footage) -> Footage:
        """What it shows of a clip; beyond the frame, its edge is repeated."""
        part = whole.cut(self.start, self.stop)
        rgb, grey = self._turned(part.rgb), self._turned(part.grey)
        return Footage(self.height, self.width, part.times, part.shots, rgb, grey)

    def place_in(self, whole: Footage, track: Track, shown: tuple[int, int], others: list[Track]) -> Place:
        """A `PlaceOf` for its lines, by where they are in the whole footage. Subtitles are never slanted."""
        page = is_on_page(track, (self.start + shown[0], self.start + shown[1]), others, whole)
        return Place(False, is_centred(self._in_frame(track.box), whole), page)

    def turned_back(self, line: Detection, frame: Box) -> Detection | None:
        """A line of the view as one of the clip, whose frame is this box; None if it lies beyond that."""
        if not line.path:
            return self._resting(line, frame)
        each = [self._resting(line.at(number), frame) for number in range(*line.frames())]
        shown = [one for one in each if one]
        if len(shown) < len(each):
            return None
        path, shapes = tuple((one.box.x, one.box.y) for one in shown), tuple(packed(one.mask) for one in shown)
        return replace(shown[0], stop=shown[-1].stop, path=path, shapes=shapes)

    def _resting(self, line: Detection, frame: Box) -> Detection | None:
        box = self._in_frame(line.box).intersection(frame)
        if box is None:
            return None
        turn = self.turn.copy()
        turn[:, 2] = self.turn @ (box.x, box.y, 1) - (line.box.x, line.box.y)
        flags = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
        mask = cv2.warpAffine(line.mask.astype(np.float32), turn, (box.width, box.height), flags=flags) > TOUCHED
        if not mask.any():
            return None
        box, mask = trimmed(box, mask)
        return replace(line.later(self.start), box=box, mask=mask)

    def _in_frame(self, box: Box) -> Box:
        """The upright box of the frame around a box of the view; it may reach beyond the frame."""
        corners = np.array([(box.x + x, box.y + y) for x in (-1, box.width) for y in (-1, box.height)])
        return _around(corners, cv2.invertAffineTransform(self.turn))

    def _turned(self, read: ReadFrames) -> ReadFrames:
        def turned(picture: np.ndarray) -> np.ndarray:
            size = self.width, self.height
            return cv2.warpAffine(picture, self.turn, size, flags=cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE)

        return lambda start, stop: np.stack([turned(picture) for picture in read(start, stop)])


def _around(points: np.ndarray, turn: np.ndarray) -> Box:
    """The box of points (n, 2) after a turn (2, 3)."""
    return Box(*cv2.boundingRect((points @ turn[:, :2].T + turn[:, 2]).astype(np.float32)))
