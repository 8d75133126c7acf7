"""`with_credits`: lines that move, with all lines of rolling credits.

Single frames hide a line while it passes something bright or cluttered. In frames that are shifted back by the motion
of the credits, their letters stay and everything else moves: it is smeared, and the detector finds them all.
"""

import math
from collections.abc import Iterator

import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.credits.roll import Roll, rolls_among
from vidinpaint.detection.text.gathering import gather
from vidinpaint.detection.text.linking import SAME, rows, share
from vidinpaint.detection.text.moving import Chain
from vidinpaint.detection.text.probability_map import Found

FRAMES = 16  # of which one picture of the credits is made
PICTURES = 3  # while a line crosses the frame
QUANTILES = 0.2, 0.8  # of the shifted frames: the darkest grounds for bright letters, the brightest for dark ones


def with_credits(footage: Footage, chains: list[Chain], search: SingleFrames) -> list[Chain]:
    """The lines of the credits take the places of those that were followed there."""
    lines = [line for roll in rolls_among(chains, footage.height) for line in _lines(footage, roll, search)]
    during = by_time(lines, Chain.frames)
    return [*(one for one in chains if not any(_holds(line, one) for line in during(*one.frames()))), *lines]


def _lines(footage: Footage, roll: Roll, search: SingleFrames) -> Iterator[Chain]:
    shown: list[Found] = []
    before = roll.frames()[0]
    for frame, pictures in _pictures(footage, roll):
        shown = [line.moved(0, roll.way(frame - before)) for line in shown]
        found = [line for picture in pictures for line in search.find(np.dstack([picture] * 3))]
        shown = rows([*shown, *filter(search.counts, found)])
        gone = [line for line in shown if not -line.box.height < line.box.y < footage.height]
        yield from (roll.chain(line, frame) for line in gone)
        shown, before = [line for line in shown if line not in gone], frame
    yield from (roll.chain(line, before) for line in shown)


def _pictures(footage: Footage, roll: Roll) -> Iterator[tuple[int, np.ndarray]]:
    """Frames in order, with uint8 (2, H, W): the credits as they lie there, before smeared grounds."""
    (start, stop), half = roll.frames(), roll.passage / 2
    frames = _spread(start, stop - 1, 1 + math.ceil(PICTURES * (stop - start) / roll.passage))
    wanted = [_spread(max(start, frame - half), min(stop - 1, frame + half), FRAMES) for frame in frames]
    for number, grey in gather(footage, wanted, lambda _number, _frame, grey: grey.copy()):
        ways = [roll.way(frames[number] - frame) for frame in wanted[number]]
        yield frames[number], _aligned_quantiles(grey, np.array(ways))


def _aligned_quantiles(grey: np.ndarray, ways: np.ndarray) -> np.ndarray:
    """uint8 (2, H, W), of frames uint8 (n, H, W) that are moved down by ways (n,); each row of those that have it."""
    height = grey.shape[1]
    pictures = np.zeros((len(QUANTILES), *grey.shape[1:]), np.uint8)
    for y in range(height):
        has = np.flatnonzero((ways <= y) & (y - ways < height))
        if len(has):
            pictures[:, y] = np.quantile(grey[has, y - ways[has]], QUANTILES, axis=0, method="nearest")
    return pictures


def _spread(first: float, last: float, count: int) -> list[int]:
    return sorted(set(np.linspace(first, last, count).round().astype(int).tolist()))


def _holds(line: Chain, followed: Chain) -> bool:
    frame, box = followed.places[0]
    return not followed.is_sideways and share(line.box_in(frame), box) >= SAME
