"""`shade_of`: the shaded box behind a line of text, where there is one.

What is behind the text varies along the sides of a box, but the box is darker everywhere, or brighter. Letters have
such steps too, but not between the words. A box may hold several lines, or span the frame.
"""

import math
from dataclasses import dataclass, replace
from typing import NamedTuple

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.planes import core
from vidinpaint.detection.text.steps import Steps, steps
from vidinpaint.detection.text.timing import FULL
from vidinpaint.numerics.median import median

FRAMES = 12  # of those with the line and of those without it, that are looked at
LONG = 0.7  # mean evidence along the upper or the lower side, from which there is a box
EACH = 0.62  # mean evidence of all four sides, of which the best long one counts twice, from which there is a box
UNKNOWN = 0.5  # what counts as the evidence of a side at the edge of what is seen
WEAK = 0.25  # mean evidence along any side, below which it is not seen
OWN = 0.2  # mean evidence along a long side that frames without the line do not show, from which the box is its own
CLEAR = 0.85, 0.6
"""Mean evidence along a long side and both short ones, from which a box is its own if there are no such frames."""
ENDS = 0.5  # mean evidence along both short sides of an evident box
PADDING, UNEVEN = 0.15, 0.6
"""Heights of the text: its least margin in an evident box, and the most by which its two margins differ. Of 104 lines
without a box, two seemed to have one, with margins up to 0.05; 48 real ones left 0.18 or more."""
SAME = 0.05  # by which rows that show the same step differ in their evidence; the side is in their middle
HALF = 0.5  # of the mean evidence along a side: columns with less are more likely to be beside the box
ASIDE = 3.0  # heights of a line, from which text is not farther from the edge of the frame if only that end is there
REACH = 0.75  # heights of a line's box, from which a side is not farther from the text
OVERLAP = 0.1  # heights of a line's box beyond the middle between two lines: boxes of single lines may overlap
CORNER = 0.35  # heights of the text, by which they may overlap more
MARGIN = 0.1  # of the height of a line's box, in which there may be a side of the shaded one
GROUND = 0.4  # of the contrast of columns with letters, below which a column has none


@dataclass(frozen=True)
class Shade:
    """A shaded box.

    box      in pixels of the frame: the part of it that belongs to the line
    certain  whether the frames prove that it comes and goes with the line
    evident  whether both of its ends come and go, too, with the text midway between them
    """

    box: Box
    certain: bool
    evident: bool


class _Room(NamedTuple):
    """Rows in which the sides may be, from the top to the bottom.

    above, below  beyond the next line, too, which may be in the same box
    top, bottom   what belongs to the line itself: up to midway to the next ones
    """

    above: int
    top: int
    bottom: int
    below: int


def shade_of(
    look: Look, visibility: np.ndarray, start: int, stop: int, others: list[Box], shots: tuple[tuple[int, int], ...]
) -> Shade | None:
    """The box behind a line; None if there is none.

    start, stop, visibility  as `timed` returns them
    others                   boxes of lines that are shown at the same time: what is between two lines is divided
    shots                    the frame ranges without a cut: behind one there is another background
    """
    shown = (look.frames >= start) & (look.frames < stop)
    same = [(look.frames >= first) & (look.frames < last) for first, last in shots if first < stop and start < last]
    full = shown & (visibility > FULL)
    present, absent = (_some(look.grey[which]) for which in (full if full.any() else shown, np.any(same, 0) & ~shown))
    text = core(look.track.box, MARGIN).within(look.box)
    room, ground = _room(look, text, others), _ground(present[:, text.slices[0]], text)
    down, across = steps(present, absent), steps(present.swapaxes(1, 2), absent.swapaxes(1, 2))
    fits = [_fitted(down.times(sign), across.times(sign), text, room, ground) for sign in (-1, 1)]  # dark, and bright
    # One clear side must not decide: between the dark box of another line and a black bar, the picture is bright.
    evidence, shade = max(fits, key=lambda fit: (fit[0] >= EACH, fit[1].certain, fit[0]))
    return None if evidence < EACH else replace(shade, box=shade.box.moved(look.box.x, look.box.y))


def _fitted(down: Steps, across: Steps, text: Box, room: _Room, ground: np.ndarray) -> tuple[float, Shade]:
    """The mean evidence for a box around the text, and that box, in pixels of what is seen; 0 without a clear side.

    ground  bool (w,): the columns without letters
    """
    left, right, end = text.x, text.x + text.width, text.y + text.height
    for _ in range(2):  # the second time along the whole sides
        profile = down.both[:, left:right].mean(1)
        start = text.y - _side(profile[room.above : text.y + 1][::-1], text.y - room.top)
        stop = end + _side(-profile[end : room.below + 1], room.bottom - end)
        top = max(start, room.top) if room.above == room.top else room.top
        bottom = min(stop, room.bottom) if room.below == room.bottom else room.bottom
        inside = _inside({start: down.both[start], stop: -down.both[stop]}, slice(left, right), text, room)
        ends = across.both[:, top:bottom].sum(1)
        left = text.x - _reach(inside[: text.x][::-1], ends[: text.x + 1][::-1], bottom - top)
        right = text.x + text.width + _reach(inside[text.x + text.width :], -ends[text.x + text.width :], bottom - top)
    columns = np.arange(left, right)
    upper, lower = _evenly(down, start, columns, ground), _evenly(down.times(-1), stop, columns, ground)
    before = float(across.seen[left, top:bottom].mean()) if left > 0 else UNKNOWN
    behind = -float(across.seen[right, top:bottom].mean()) if right < len(ground) else UNKNOWN
    evidence, own = max(upper, lower)
    certain = own > OWN if down.own.any() else evidence > CLEAR[0] and min(before, behind) > CLEAR[1]
    above = max(upper[0], UNKNOWN if room.above == 0 else 0.0)
    below = max(lower[0], UNKNOWN if room.below == len(down.seen) - 1 else 0.0)
    mean = (evidence + above + below + before + behind) / 5
    box = _with_corners(Box(left, top, right - left, bottom - top), down.both, room, math.ceil(CORNER * text.height))
    own_ends = min(across.own[left, top:bottom].mean(), -across.own[right, top:bottom].mean())
    evident = certain and bool(min(before, behind) > ENDS and own_ends > OWN) and _is_around(box, text)
    return mean if evidence >= LONG and not _is_streak(box, text, len(ground)) else 0.0, Shade(box, certain, evident)


def _is_around(box: Box, text: Box) -> bool:
    """Whether a box has the same margin before the text and behind it, and more than an outline would leave."""
    before, behind = text.x - box.x, box.x + box.width - text.x - text.width
    return before + behind > 2 * PADDING * text.height and abs(before - behind) < UNEVEN * text.height


def _with_corners(box: Box, down: np.ndarray, room: _Room, size: int) -> Box:
    """Towards another line, a box goes as far as its corners show: a shorter line leaves them uncovered.

    down  (h + 1, w): the evidence for an upper side; size: pixels of a corner
    """
    sides, top, bottom = down[:, box.slices[1]], box.y, box.y + box.height
    profile = (sides[:, :size].mean(1) + sides[:, -size:].mean(1)) / 2

    def beyond(outwards: np.ndarray) -> int:
        return _side(outwards, size) if outwards.max() > HALF * LONG else 0

    top -= beyond(profile[top::-1][: size + 1]) if room.above < room.top else 0
    bottom += beyond(-profile[bottom:][: size + 1]) if room.below > room.bottom else 0
    return Box(box.x, top, box.width, bottom - top)


def _is_streak(box: Box, text: Box, width: int) -> bool:
    """Whether a box ends at one edge of the frame only, far from the text, as what passes by blurred seems to."""
    to_left, to_right = box.x == 0, box.x + box.width == width
    far = text.x if to_left else width - text.x - text.width
    return to_left != to_right and far > ASIDE * text.height


def _side(profile: np.ndarray, near: int) -> int:
    """How many rows from the text the side is.

    profile  (n,): the evidence for it in each row, from the text outwards
    near     rows up to midway to the next line, which may be in the same box
    """
    side = int(profile[: near + 1].argmax())
    if profile[side] < HALF * LONG:
        side = int(profile.argmax())
    first = max(0, side - 1)
    same = np.flatnonzero(profile[first : side + 3] >= profile[side] - SAME)
    return first + math.ceil(same.mean())


def _inside(sides: dict[int, np.ndarray], columns: slice, text: Box, room: _Room) -> np.ndarray:
    """(w,): the evidence that a column is inside the box, above 0, or beside it, below 0.

    sides    the evidence (w,) along the upper and the lower side, by their rows
    columns  those that are surely inside
    """
    strength = {row: float(side[columns].mean()) for row, side in sides.items()}
    clear = [row for row in sides if room.top <= row <= room.bottom and strength[row] > LONG]
    chosen = clear or [row for row in sides if strength[row] > WEAK] or list(sides)
    along = np.max([sides[row] for row in chosen], axis=0)
    return np.asarray(along - HALF * float(along[text.x : text.x + text.width].mean()))


def _reach(inside: np.ndarray, ends: np.ndarray, height: int) -> int:
    """How many columns beside the text are inside the box; all where few are left, whose sides are not measured well.

    inside  (n,): as `_inside` returns it; ends (n + 1,): evidence for a side before each column, and behind the last
    height  of the box
    """
    columns = int((np.concatenate(([0.0], np.cumsum(inside))) + ends).argmax())
    return columns if ends[columns] > WEAK * height or len(inside) - columns > height else len(inside)


def _evenly(down: Steps, row: int, columns: np.ndarray, ground: np.ndarray) -> tuple[float, float]:
    """The mean evidence along a side, seen and own: of all columns, or of those without letters if they have less."""
    free = columns[ground[columns]]
    seen, own = (min(float(part[row, some].mean()) if len(some) else 0.0 for some in (columns, free)) for part in down)
    return seen, own


def _room(look: Look, text: Box, others: list[Box]) -> _Room:
    line, rows = look.track.box, look.box.height
    reach, lap = round(REACH * line.height), round(OVERLAP * line.height)
    above, below = [text.y - reach], [text.y + text.height + reach]
    top, bottom = above[0], below[0]
    for other in others:
        if other.x < line.x + line.width and line.x < other.x + other.width:
            middle = round((2 * other.y + other.height + 2 * line.y + line.height) / 4) - look.box.y
            if top < middle <= text.y:
                top = middle - lap
                above.append(other.y - look.box.y - reach)
            elif text.y + text.height <= middle < bottom:
                bottom = middle + lap
                below.append(other.y + other.height - look.box.y + reach)
    return _Room(max(0, min(above)), max(0, top), min(rows, bottom), min(rows, max(below)))


def _ground(rows: np.ndarray, text: Box) -> np.ndarray:
    """bool (w,): the columns that show no letters in the rows uint8 (n, h, w) of the line."""
    contrast = np.ptp(median(rows.astype(np.float32)), axis=0)
    return np.asarray(contrast < GROUND * np.quantile(contrast[text.x : text.x + text.width], 0.8))


def _some(grey: np.ndarray) -> np.ndarray:
    chosen = np.linspace(0, len(grey) - 1, min(FRAMES, len(grey))).round().astype(int)
    return grey[chosen]
