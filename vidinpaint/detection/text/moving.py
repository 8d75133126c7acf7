"""`MovingLinker`: follows lines of text that move evenly over the footage, such as credits and tickers."""

import math
from dataclasses import dataclass, field
from itertools import compress, pairwise

import cv2
import numpy as np

from vidinpaint.core.ranges import Range, by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.linking import SAME, TALLER, covered, rows, share
from vidinpaint.detection.text.planes import high_frequencies
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track
from vidinpaint.numerics.correlation import correlation
from vidinpaint.numerics.threads import in_threads

ALIKE = (
    0.6  # correlation from which a line is found again at another place: higher than at the same one, as many are tried
)
REACH = 4.0  # how far a moving line is looked for, in heights of the line; faster text cannot be read
SIDEWAYS = 2  # pixels beside the axis of the motion: sampling
LEAST = 3  # pixels between two sampled frames that are motion
PLACES = 3  # sampled frames that show a line moving, at least
EVEN = 2.0  # pixels by which a place may differ from even motion
COVERED = 0.9  # of a box: a line of which more is followed already is not a new one
SHORTEST, LONGEST = 2.0, 8.0
"""Heights of a line, of the parts that are followed. Longer lines are divided, because no frame shows a whole ticker;
shorter parts are found at wrong places."""
FLAT = 2.0  # grey levels; background with a smaller deviation does not tell how it moves
ALONG = 0.3  # correlation from which the background moves as the line does, which belongs to the scene then


@dataclass(eq=False)
class Chain:
    """A line that moves.

    places      (frame, box) in the sampled frames that show it
    confidence  of the detector
    along       how well the background follows the motion, a correlation for each step that tells
    shared      its velocity, if that is known otherwise, as from a line beside it. Default: None, the places tell it
    guessed     whether it is only a gap between other lines, where the detector found nothing. Default: False
    """

    places: list[tuple[int, Box]]
    confidence: float
    along: list[float] = field(default_factory=list)
    shared: tuple[float, float] | None = None
    guessed: bool = False

    @property
    def velocity(self) -> tuple[float, float]:
        """Pixels per frame, to the right and downwards; even motion fitted to all places."""
        if self.shared is not None:
            return self.shared
        frames = np.array([frame for frame, _ in self.places], float)
        corners = np.array([(box.x, box.y) for _, box in self.places], float)
        time = frames - frames.mean()
        x, y = time @ (corners - corners.mean(0)) / max(float(time @ time), 1e-6)
        return float(x), float(y)

    def frames(self) -> Range:
        """From the first sampled frame that shows it to the last one."""
        return self.places[0][0], self.places[-1][0] + 1

    def box_at(self, frame: int) -> tuple[int, int]:
        """Upper left corner (x, y) in any frame, by even motion."""
        frames, corners = zip(*((at, (box.x, box.y)) for at, box in self.places))
        middle, mean = np.mean(frames), np.mean(corners, axis=0)
        x, y = mean + np.array(self.velocity) * (frame - middle)
        return round(float(x)), round(float(y))

    def box_in(self, frame: int) -> Box:
        """Its box in any frame, by even motion."""
        return Box(*self.box_at(frame), self.places[0][1].width, self.places[0][1].height)

    def widen(self, found: list[Box]) -> None:
        """Let all places include boxes that were found at the last one: parts of the line may be missed at first."""
        box = self.places[-1][1]
        for other in found:
            box = box.union(other)
        by_x, by_y = box.x - self.places[-1][1].x, box.y - self.places[-1][1].y
        self.places = [(at, Box(old.x + by_x, old.y + by_y, box.width, box.height)) for at, old in self.places]

    @property
    def is_sideways(self) -> bool:
        """Whether it moves more to the left or right than up or down."""
        return abs(self.velocity[0]) > abs(self.velocity[1])

    @property
    def moves_with_scene(self) -> bool:
        """Whether the background follows its motion."""
        return bool(self.along) and float(np.median(self.along)) > ALONG

    @property
    def is_overlay(self) -> bool:
        """Whether it moves evenly along one axis, and not with the scene."""
        x, y = self.velocity
        onward = (np.sign(x), 0) if abs(x) > abs(y) else (0, np.sign(y))  # a camera in the hand moves to and fro
        steps = np.diff([(box.x, box.y) for _, box in self.places], axis=0) @ onward
        if np.count_nonzero(steps >= LEAST) + 1 < PLACES:  # the two frames at a cut may show it at one place
            return False
        even = all(
            max(abs(self.box_at(at)[0] - box.x), abs(self.box_at(at)[1] - box.y)) <= EVEN for at, box in self.places
        )
        straight = min(abs(x), abs(y)) * (self.places[-1][0] - self.places[0][0]) <= EVEN
        return even and straight and not self.moves_with_scene


class MovingLinker:
    """Takes the lines that were found in sampled frames, in order, and follows those that move."""

    def __init__(self) -> None:
        self.chains: list[Chain] = []
        self._active: list[tuple[Chain, np.ndarray]] = []  # with the high frequencies of the line when last seen
        self._grey = np.empty((0, 0), np.uint8)
        self._boxes: list[Box] = []

    def add(self, frame: int, picture: np.ndarray, found: list[Found]) -> None:
        """picture: the frame, uint8 (H, W, 3) RGB."""
        grey = cv2.cvtColor(picture, cv2.COLOR_RGB2GRAY)
        found = rows(found)
        boxes = [line.box for line in found]
        goes_on = in_threads(lambda active: self._follow(*active, frame, grey, boxes), self._active)
        self._active = [
            (chain, high_frequencies(grey[chain.places[-1][1].slices], look.shape[0]))
            for chain, look in compress(self._active, goes_on)
        ]
        for line in found:
            for box in _new_parts(line.box, [chain.places[-1][1] for chain, _ in self._active]):
                chain = Chain([(frame, box)], line.score)
                self._active.append((chain, high_frequencies(grey[box.slices], box.height)))
                self.chains.append(chain)
        self._grey, self._boxes = grey, boxes

    def _follow(self, chain: Chain, look: np.ndarray, frame: int, grey: np.ndarray, boxes: list[Box]) -> bool:
        """Whether the line is found again, elsewhere; it is then added to the chain."""
        before, box = chain.places[-1]
        moved = _displacement(look, box, grey)
        if moved is None:
            return False
        if max(map(abs, moved)) < LEAST and frame - before > 1:
            return False
        x, y = box.x + moved[0], box.y + moved[1]
        if x < 0 or y < 0 or x + box.width > grey.shape[1] or y + box.height > grey.shape[0]:
            return False
        chain.places.append((frame, Box(x, y, box.width, box.height)))
        place = chain.places[-1][1]
        chain.widen([_beside_or_above(other, place) for other in boxes if _same_line(other, place)])
        chain.along += _along(self._grey, grey, moved, box, [*self._boxes, *boxes])
        return True


def overlays(chains: list[Chain], still: list[Track]) -> list[Chain]:
    """The chains that are laid over the footage, with those that were seen too briefly to tell but move with them.

    still  the lines that stay at their place
    """
    sure = {chain: number for number, chain in enumerate(chain for chain in chains if chain.is_overlay)}
    moving = by_time(chains, Chain.frames)
    lasting = by_time([track for track in still if track.last > track.first], Track.frames)
    for chain in [chain for chain in chains if chain not in sure]:
        beside = [other for other in moving(*chain.frames()) if other in sure and _moves_with(chain, other)]
        if beside and (len(chain.places) > 1 or not any(passes(chain, track) for track in lasting(*chain.frames()))):
            chain.shared = min(beside, key=sure.__getitem__).velocity
            sure[chain] = len(sure)
    return list(sure)


def passes(chain: Chain, track: Track) -> bool:
    """Whether a line that stays and one that moves are at the same place at the same time."""
    return any(track.first <= frame <= track.last and share(box, track.box) >= SAME for frame, box in chain.places)


def passage(chain: Chain, footage: Footage) -> Range:
    """The frames in which the line would be inside the frame at least partly."""
    start, stop = chain.frames()
    while start > 0 and part_inside(chain, start - 1, footage) > 0:
        start -= 1
    while stop < len(footage) and part_inside(chain, stop, footage) > 0:
        stop += 1
    return start, stop


def part_inside(chain: Chain, frame: int, footage: Footage) -> float:
    """The part of the line that is inside the frame, 0 to 1."""
    return covered(chain.box_in(frame), Box(0, 0, footage.width, footage.height))


def _moves_with(chain: Chain, other: Chain) -> bool:
    """Whether a line is in the row of another one, which moves along it, at the same time and speed."""
    (first, box), (_, row) = chain.places[0], other.places[0]
    x, _ = other.velocity
    level = abs(box.y + box.height / 2 - row.y - row.height / 2) < 0.3 * row.height
    together = other.places[0][0] <= first <= other.places[-1][0]
    as_fast = all(abs(place.x - box.x - x * (frame - first)) <= EVEN for frame, place in chain.places)
    return level and together and as_fast and other.is_sideways


def _displacement(look: np.ndarray, box: Box, grey: np.ndarray) -> tuple[int, int] | None:
    """Where a line has moved to, in pixels to the right and downwards; None if it is not found."""
    height, width = grey.shape
    reach = round(REACH * box.height)
    best: tuple[float, int, int] | None = None
    for by_x, by_y in ((SIDEWAYS, reach), (reach, SIDEWAYS)):
        strip = box.expanded(by_x, by_y, width, height)
        scores = cv2.matchTemplate(high_frequencies(grey[strip.slices], box.height), look, cv2.TM_CCORR_NORMED)
        _, score, _, (x, y) = cv2.minMaxLoc(scores)
        if score >= ALIKE and (best is None or score > best[0]):
            best = score, strip.x + x - box.x, strip.y + y - box.y
    return best[1:] if best else None


def _along(before: np.ndarray, after: np.ndarray, moved: tuple[int, int], box: Box, boxes: list[Box]) -> list[float]:
    """How well the background follows a motion: next to the line, and in the whole frame; [] where it is flat."""
    height, width = before.shape
    dx, dy = moved
    own = Box(max(0, -dx), max(0, -dy), max(1, width - abs(dx)), max(1, height - abs(dy)))
    there = Box(own.x + dx, own.y + dy, own.width, own.height)
    plain = np.ones((height, width), bool)
    for other in boxes:
        plain[other.expanded(4, 4, width, height).slices] = False
    both = plain[own.slices] & plain[there.slices]
    first, second, stayed = (
        high_frequencies(image[part.slices], 24) for image, part in ((before, own), (after, there), (after, own))
    )
    if abs(dx) > abs(dy):  # the sides of a ticker's band look the same after its motion
        first, second, stayed = (one - np.median(one[:, ::4], axis=1, keepdims=True) for one in (first, second, stayed))
    near = np.zeros_like(both)
    around = box.expanded(2 * box.height, 2 * box.height, width, height)
    near[
        max(0, around.y - own.y) : max(0, around.y + around.height - own.y),
        max(0, around.x - own.x) : max(0, around.x + around.width - own.x),
    ] = True
    values = [
        (correlation(first[part], second[part]), correlation(first[part], stayed[part]))
        for part in (both & near, both)
        if part.any() and first[part].std() > FLAT
    ]  # level edges look the same after a level motion, and those of a ticker's band do not move
    return [max(moved if moved > still else 0.0 for moved, still in values)] if values else []


def _new_parts(line: Box, followed: list[Box]) -> list[Box]:
    """What is not followed yet of a line: all of it, or parts of a long one."""
    if not _is_long(line):
        return [] if any(covered(line, box) >= COVERED for box in followed) else [line]
    ends = sorted((box.x, box.x + box.width) for box in followed if _same_line(line, box))
    parts, left = [], line.x
    for start, stop in [*ends, (line.x + line.width, line.x + line.width)]:
        if start - left >= SHORTEST * line.height:
            edges = np.linspace(left, start, math.ceil((start - left) / (LONGEST * line.height)) + 1).astype(int)
            parts += [Box(int(first), line.y, int(last - first), line.height) for first, last in pairwise(edges)]
        left = max(left, stop)
    return parts


def _is_long(line: Box) -> bool:
    return line.width > LONGEST * line.height


def _beside_or_above(found: Box, place: Box) -> Box:
    """What was found of the line at a place; of a long line, of which that is a part, only what is above and below."""
    return Box(place.x, found.y, place.width, found.height) if _is_long(found) else found


def _same_line(found: Box, place: Box) -> bool:
    lower, taller = sorted((found.height, place.height))
    return share(found, place) >= SAME and taller < TALLER * lower
