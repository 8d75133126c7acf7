"""`highlights`: the box of one colour that goes from word to word behind a caption, as the words are spoken."""

from collections.abc import Iterator

import cv2
import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.runs import in_runs, joined
from vidinpaint.detection.text.gathering import chunks

PLAIN = 10  # of 255, by which a colour changes at most among neighbours where it is plain
SAME = 24  # of 255, by which a pixel of the box may differ from its colour: letters ring
COLOURS = 3  # that are tried, the most frequent plain ones around the letters
LOWEST, NARROWEST = 0.8, 0.3  # heights of a line; the narrowest box is behind an I
OFF_CENTRE = 0.25  # heights of a line, by which the middle of a box is above or below its own, at most
STRAIGHT = 0.7  # of the upper and of the lower side, that has the colour: corners are round, and letters may reach it
SOFT = 3  # pixels around the box that it tints


def highlights(footage: Footage, captions: list[Caption]) -> list[Detection]:
    """The boxes in all frames of these captions."""
    shown = by_time(captions, lambda caption: caption.line.frames())
    parts = (
        Detection("text", frame, frame + 1, box, np.ones((box.height, box.width), bool), caption.line.confidence)
        for frame, picture in chunks(footage, footage.rgb, lambda start, stop: bool(shown(start, stop)))
        for caption in shown(frame, frame + 1)
        for box in boxes_behind(caption, picture)
    )
    return [joined(run) for run in in_runs(parts)]


def boxes_behind(caption: Caption, picture: np.ndarray) -> Iterator[Box]:
    """The boxes behind a caption's words in a picture uint8 (H, W, 3) RGB."""
    size, height = picture.shape[1::-1], caption.box.height
    seen = caption.box.expanded(height, height, *size)
    part, line = picture[seen.slices], caption.box.within(seen)
    covered = caption.line.drawn(seen)
    for colour in _plain_colours(part[line.slices], ~covered[line.slices]):
        same = cv2.inRange(part, colour - SAME, colour + SAME)
        for x, y, width, tall, _ in cv2.connectedComponentsWithStats(same)[2][1:].tolist():
            box = Box(x, y, width, tall)
            if _fits(box, line, seen) and _is_filled(same[box.slices] > 0) and not covered[box.slices].all():
                yield box.moved(seen.x, seen.y).expanded(SOFT, SOFT, *size)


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


def _fits(box: Box, line: Box, seen: Box) -> bool:
    """Whether a box is about as high as a line, and ends on all sides within what is seen, unlike a bar or a wall."""
    ends = min(box.x, box.y, seen.width - box.x - box.width, seen.height - box.y - box.height) > 0
    centred = abs(box.y + box.height / 2 - line.y - line.height / 2) < OFF_CENTRE * line.height
    return ends and centred and box.height >= LOWEST * line.height and box.width >= NARROWEST * line.height


def _is_filled(same: np.ndarray) -> bool:
    """Whether its colour, bool (h, w), runs along the upper and the lower side of a box."""
    return bool(min(same[:SOFT].any(0).mean(), same[-SOFT:].any(0).mean()) > STRAIGHT)
