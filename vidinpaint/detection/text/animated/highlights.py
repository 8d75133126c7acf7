"""`Highlights`: the box of one colour that goes from word to word behind a caption, as the words are spoken."""

import cv2
import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.runs import in_runs, joined
from vidinpaint.detection.text.gathering import wanted_frames
from vidinpaint.numerics.morphology import closed

PLAIN = 10  # of 255, by which a colour changes at most among neighbours where it is plain
SAME = 24  # of 255, by which a pixel of the box may differ from its colour: letters ring
COLOURS = 3  # that are tried, the most frequent plain ones around the letters
LOWEST, NARROWEST = 0.8, 0.3  # heights of a line; the narrowest box is behind an I
OFF_CENTRE = 0.25  # heights of a line, by which the middle of a box is above or below its own, at most
STRAIGHT = 0.7  # of the upper and of the lower side, that has the colour: corners are round, and letters may reach it
SOFT = 3  # pixels around the box that it tints


class Highlights:
    """Remembers the colour of the last box: around a short word too little of it is plain to tell."""

    def __init__(self) -> None:
        self._last: list[np.ndarray] = []

    def in_all_frames(self, footage: Footage, captions: list[Caption]) -> list[Detection]:
        """The boxes behind the words of these captions."""
        shown = by_time(captions, lambda caption: caption.line.frames())
        parts = (
            Detection("text", frame, frame + 1, box, np.ones((box.height, box.width), bool), caption.line.confidence)
            for frame, picture in wanted_frames(footage, footage.rgb, lambda start, stop: bool(shown(start, stop)))
            for caption in shown(frame, frame + 1)
            if (box := self.behind(caption, picture))
        )
        return [joined(run) for run in in_runs(parts)]

    def behind(self, caption: Caption, picture: np.ndarray) -> Box | None:
        """The box behind a word of a caption in a picture uint8 (H, W, 3) RGB, if one is not masked already."""
        size, height = picture.shape[1::-1], caption.box.height
        seen = caption.box.expanded(height, height, *size)
        part, line, covered = picture[seen.slices], caption.box.within(seen), caption.line.drawn(seen)
        for colour in [*self._last, *_plain_colours(part[line.slices], ~covered[line.slices])]:
            same = _across_letters(cv2.inRange(part, colour - SAME, colour + SAME) > 0, height)
            for x, y, width, tall, _ in cv2.connectedComponentsWithStats(same.view(np.uint8))[2][1:].tolist():
                box = Box(x, y, width, tall)
                if _fits(box, line, seen) and _is_filled(same[box.slices]) and not covered[box.slices].all():
                    self._last = [colour]
                    return box.moved(seen.x, seen.y).expanded(SOFT, SOFT, *size)
        return None


def _plain_colours(picture: np.ndarray, usable: np.ndarray) -> list[np.ndarray]:
    """float64 (3,) each, the most frequent first."""
    steps = cv2.morphologyEx(picture, cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8))
    left = picture[usable & (cv2.inRange(steps, (0,) * 3, (PLAIN,) * 3) > 0)]
    colours: list[np.ndarray] = []
    while len(left) >= len(picture) and len(colours) < COLOURS:
        bins = np.ravel_multi_index(tuple(left.T // SAME), (256 // SAME + 1,) * 3)
        colours.append(np.median(left[bins == np.bincount(bins).argmax()], 0))
        left = left[np.abs(left - colours[-1]).max(1) > SAME]
    return colours


def _across_letters(same: np.ndarray, height: int) -> np.ndarray:
    """bool (h, w): with the gaps in each column that letters leave, which may cut a box in two."""
    return closed(np.pad(same, ((height, height), (0, 0))), np.ones((height | 1, 1), np.uint8))[height:-height]


def _fits(box: Box, line: Box, seen: Box) -> bool:
    """Whether a box is about as high as a line, and ends on all sides within what is seen, unlike a bar or a wall."""
    ends = min(box.x, box.y, seen.width - box.x - box.width, seen.height - box.y - box.height) > 0
    centred = abs(box.y + box.height / 2 - line.y - line.height / 2) < OFF_CENTRE * line.height
    return ends and centred and box.height >= LOWEST * line.height and box.width >= NARROWEST * line.height


def _is_filled(same: np.ndarray) -> bool:
    """Whether its colour, bool (h, w), runs along the upper and the lower side of a box."""
    return bool(min(same[:SOFT].any(0).mean(), same[-SOFT:].any(0).mean()) > STRAIGHT)
