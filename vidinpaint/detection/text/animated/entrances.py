"""`entrances_and_exits`: the frames in which a line slides or pops into its place, or leaves it so.

Often it fades as well, and no network finds it. But its look is known; that is searched for, away from its time.
"""

import math
from collections.abc import Iterator
from itertools import takewhile

import cv2
import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.runs import Run, joined
from vidinpaint.detection.text.captions import around
from vidinpaint.detection.text.gathering import gather
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import few_at_once

LONGEST = 0.5  # seconds
REACH = 3.0, 2.5  # heights of a line beside its box, and above and below it, in which it is looked for
HEIGHT = 20  # pixels of a line as it is compared
SWELLS = 1.3  # times that its size changes from one frame to the next, at most
FINE = 0.2  # heights of a line by which its width differs among the sizes that are tried
BY_CHANCE = 1.1
"""Correlation that a line of the width of its height might reach by chance; it falls with the root of the width."""
ALIKE = 0.4  # correlation from which a line of any width is found; another one in its style reaches 0.35
FAINTEST = 0.08  # of its contrast; compression leaves a trace of a line that has gone
LEVEL = 0.25  # heights of a line, within which the middle of another one is as high
STRIP = 0.6  # of the height of a line, up to which another one is only a part of its letters
SLACK = 0.05  # heights of a line by which it may be beside the place that was found


def entrances_and_exits(footage: Footage, captions: list[Caption]) -> list[Detection]:
    """Where lines that rest are just before and after their time, as long as no other line has their place."""
    during, reach = by_time(captions, lambda caption: caption.line.frames()), footage.frames_in(LONGEST)

    def away(caption: Caption) -> Iterator[list[int]]:
        def is_free(frame: int) -> bool:
            return not any(_has_place(_letters(other), _letters(caption)) for other in during(frame, frame + 1))

        for frames in range(caption.line.start - 1, -1, -1), range(caption.line.stop, len(footage)):
            yield list(takewhile(is_free, frames[:reach]))

    ends = [(caption, frames) for caption in captions for frames in away(caption) if frames]
    wanted = [sorted([caption.line.middle, *frames]) for caption, frames in ends]
    seen = [around(caption.line.box, REACH, footage.width, footage.height) for caption, _ in ends]

    def run_of(end: int, grey: np.ndarray) -> Run:
        return sorted(_followed(*ends[end], seen[end], dict(zip(wanted[end], grey))), key=Detection.frames)

    parts = gather(footage, wanted, lambda end, _, grey: grey[seen[end].slices].copy())
    return [joined(run) for run in few_at_once(lambda one: run_of(*one), parts) if run]


def _letters(caption: Caption) -> Box:
    """What is looked for: its mask may also hold a panel, through which the scene shows while it fades."""
    return caption.line.box.intersection(caption.box) or caption.line.box


def _has_place(other: Box, line: Box) -> bool:
    """One that is higher or lower, or a mere strip, may be this line, as a sampled frame showed it on its way."""
    apart = abs(other.y + other.height / 2 - line.y - line.height / 2)
    return other.overlaps(line) and apart < LEVEL * line.height and other.height > STRIP * line.height


def _followed(caption: Caption, frames: list[int], seen: Box, grey: dict[int, np.ndarray]) -> Iterator[Detection]:
    """A line in one frame after the other, until it is not found; grey: uint8 (h, w), what is seen of each frame."""
    line, letters = caption.line, _letters(caption)
    model, own, height = grey[line.middle][letters.within(seen).slices], letters.within(line.box), letters.height
    least = max(ALIKE, BY_CHANCE * math.sqrt(height / letters.width))
    steps = np.geomspace(1 / SWELLS, SWELLS, 2 * math.ceil(math.log(SWELLS) * letters.width / (FINE * height)) + 1)
    shrink, size = min(1.0, HEIGHT / height), 1.0
    for frame in frames:
        picture = np.pad(_strokes(_scaled(grey[frame], shrink)), HEIGHT)  # the line may be partly outside the frame
        tries = [(*_match(picture, model, line.mask[own.slices], shrink * size * step), size * step) for step in steps]
        likeness, contrast, corner, size = max(tries)
        move = np.column_stack([size * np.eye(2), np.subtract(corner, HEIGHT) / shrink - (size * own.x, size * own.y)])
        placed = cv2.warpAffine(line.mask.view(np.uint8), move, (seen.width, seen.height)) > 0
        if likeness < least or contrast < FAINTEST or not placed.any():
            return
        box, mask = trimmed(seen, dilate(placed, math.ceil(SLACK * height)))
        yield Detection("text", frame, frame + 1, box, mask, likeness, line.text)


def _match(
    picture: np.ndarray, model: np.ndarray, mask: np.ndarray, scale: float
) -> tuple[float, float, tuple[int, int]]:
    """The highest correlation of the strokes in a picture with those of the scaled line, their contrast, and where."""
    line = _strokes(_scaled(model, scale)) * _scaled(mask, scale)
    if not line.any() or any(own > room for own, room in zip(line.shape, picture.shape)):
        return 0.0, 0.0, (0, 0)
    products = cv2.matchTemplate(picture, line, cv2.TM_CCORR)
    _, best, _, (x, y) = cv2.minMaxLoc(products)
    own, there = float(np.square(line).sum()), float(np.square(picture[y:, x:][: len(line), : line.shape[1]]).sum())
    return best / math.sqrt(own * there + 1), best / own, (x, y)


def _scaled(image: np.ndarray, scale: float) -> np.ndarray:
    size = [max(1, round(side * scale)) for side in image.shape[::-1]]
    return cv2.resize(image.astype(np.float32), size, interpolation=cv2.INTER_AREA)


def _strokes(image: np.ndarray) -> np.ndarray:
    """Steps along the rows: all lines of one style have the same steps from row to row."""
    return cv2.Sobel(image, cv2.CV_32F, 1, 0)
