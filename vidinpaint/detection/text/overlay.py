"""`is_overlay`: whether a line of text was laid over the footage, or belongs to the scene.

Text of the scene moves with the camera; text laid over it does not, while what is behind it may move. On a still camera
motion says nothing: then text counts as laid over the scene if it appears or goes while the picture around it remains,
if it stays across a cut, or if it is where subtitles are; and so do the other lines of the same subtitle. Text that is
there for the whole clip counts only there, or as a centred title behind which something moves: elsewhere it is a
sign, a score board or the name of a channel. Text that moves by itself is left to `titles/`.

Pages and screens are full of text, which also comes and goes: there only subtitles count that come or go alone.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.activity import continues
from vidinpaint.detection.text.glyphs import Glyphs
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.statistics import LineStatistics

MOVED = 0.25
"""Pixels from which text moves. Measured: laid over, at most 0.12 after compression; on signs before a hand-held
camera, 0.4 and more."""
WHOLE = 0.8  # of the length of a line: with less in its mask, the letters of the rest have not stayed in place
SEEN = 0.3  # visibility from which a frame tells where the text is
MOVES = 3.0  # times that the background varies more than the strokes, from which it moves behind them
CORES = 0.2  # of the pixels of thin strokes: those that nothing shines through
AS_BRIGHT = 3.0  # grey levels by which letters may differ from their usual brightness
PART = 0.75  # quantile of the deviations: motion behind a quarter of a line is enough
REMAINS = 3.0  # times that the strokes change more than the background, from which only they appear or go
BRIEF = 0.2  # seconds, shorter than any text that can be read
CENTRED = 0.12  # of the width, by which the middle of a subtitle lies beside that of the frame at most
ASIDE = 0.35  # heights of a line, by which the detector's middle of it is wrong
FADING = 2  # frames by which the times of two lines of one subtitle are found to differ at most, while they fade
TOGETHER = 3.0  # heights, up to which the middles of two lines of one subtitle are apart
LOWER = 0.68  # of the height: the middle of a subtitle is further down
PAGE = 0.08
"""Of the frame, from which text that stays makes it a page: 0.11 in a recording of a screen; a ticker and a headline
take half of that."""


@dataclass(frozen=True)
class Place:
    """What the place of a line tells: whether it is where subtitles are, is centred, or is one of a page."""

    subtitle: bool
    centred: bool
    page: bool


PlaceOf = Callable[[Track, tuple[int, int], list[Track]], Place]
"""place_of(track, shown, others): of a line that is shown in the frames start:stop, beside some others."""


def place_in(footage: Footage, track: Track, shown: tuple[int, int], others: list[Track]) -> Place:
    """A `PlaceOf` for the level lines of a footage."""
    page = is_on_page(track, shown, others, footage)
    return Place(is_placed(track.box, footage), is_centred(track.box, footage), page)


def is_overlay(
    look: Look,
    glyphs: Glyphs,
    shown: tuple[int, int],
    visibility: np.ndarray,
    activity: np.ndarray,
    footage: Footage,
    place: Place,
) -> bool:
    """Whether a line is laid over the footage.

    glyphs      its pixels in the look
    shown       the frames that show it, start:stop
    visibility  as `timed` returns it
    activity    float32 (T,): the values of `Activity`
    """
    statistics, strokes, background = glyphs.statistics, glyphs.strokes, glyphs.background
    start, stop = shown
    whole = start == 0 and stop == len(footage)
    if not whole and seconds(footage, start, stop) < BRIEF:
        return False
    if motion(look, statistics.level, strokes, shown, visibility) > MOVED:
        return False
    if place.subtitle and not place.page:
        return True
    if glyphs.is_smear:
        return False
    is_title = place.centred and not place.page
    if is_title and _is_in_front(glyphs, look.track.box.height):
        return True
    if whole:
        return is_title and moves_behind(statistics, strokes, background, CORES)
    if footage.has_cut(start, stop):
        return True
    alone = any(continues(activity, moment) for moment in moments_alone(statistics, strokes, background))
    return (alone or moves_behind(statistics, strokes, background)) and (place.subtitle or not place.page)


def is_on_page(track: Track, shown: tuple[int, int], others: Iterable[Track], footage: Footage) -> bool:
    """Whether a line is among much text that stays longer or, if it is there from cut to cut, as long.

    The other line of the same subtitle does not count.

    shown  the frames that show the line, start:stop
    """
    from_cut_to_cut = all(moment == len(footage) or _is_cut(moment, footage) for moment in shown)
    own = track.first, track.last
    around = [
        other.box.area
        for other in others
        if other is not track and other.first <= track.first and track.last <= other.last
        if not (other.first == track.first and other.last == track.last and _are_next(other.box, track.box))
        if from_cut_to_cut or (other.first, other.last) != own
    ]
    return sum(around) > PAGE * footage.width * footage.height


def is_with(line: Detection, other: Detection) -> bool:
    """Whether two lines are of one subtitle: one is above the other, and both appear and go together."""
    same_time = max(abs(line.start - other.start), abs(line.stop - other.stop)) <= FADING
    return same_time and _are_next(line.box, other.box)


def in_time(line: Detection, lines: Iterable[Detection]) -> Detection:
    """A line, shown as long as any other one of the same subtitle: while they fade, the fainter one is lost first."""
    same = [line, *(other for other in lines if is_with(line, other))]
    return replace(line, start=min(other.start for other in same), stop=max(other.stop for other in same))


def seconds(footage: Footage, start: int, stop: int) -> float:
    """How long the frames start:stop last, without the last one."""
    return float(footage.times[stop - 1] - footage.times[start])


def is_placed(box: Box, footage: Footage) -> bool:
    """Whether a line is where subtitles are: near the middle, low in the frame."""
    return is_centred(box, footage) and (box.y + box.height / 2) / footage.height > LOWER


def is_plain_subtitle(line: Box, footage: Footage) -> bool:
    """Whether a line is low and exactly in the middle; an emoji at its end would have pushed it aside."""
    return is_placed(line, footage) and abs(line.x + (line.width - footage.width) / 2) < ASIDE * line.height


def motion(look: Look, level: np.ndarray, strokes: np.ndarray, shown: tuple[int, int], visibility: np.ndarray) -> float:
    """Pixels by which the strokes move while they are seen: the 90th percentile over the frames.

    The displacement in each frame is the least-squares one to first order (Lucas and Kanade, "An Iterative Image
    Registration Technique", IJCAI 1981).
    """
    near = strokes  # pixels at which the gradient is that of the text
    dy, dx = (gradient[near] for gradient in np.gradient(level))
    normal = np.array([[dx @ dx, dx @ dy], [dx @ dy, dy @ dy]], np.float64)
    if np.linalg.cond(normal) > 1e4:
        return 0.0
    seen = (look.frames >= shown[0] - 2) & (look.frames < shown[1] + 2) & (visibility > SEEN)
    if not seen.any():
        return 0.0
    difference = level[near] - look.grey[seen][:, near].astype(np.float32)
    difference -= difference.mean(1, keepdims=True)
    moved = np.linalg.solve(normal, np.stack((difference @ dx, difference @ dy)))
    return float(np.quantile(np.hypot(*moved), 0.9))


def rests(look: Look, glyphs: Glyphs, shown: tuple[int, int], visibility: np.ndarray) -> bool:
    """Whether both ends of a line stay at their place; its middle stays even if it zooms or turns."""
    own, columns = look.track.box.within(look.box), np.arange(look.box.width)
    ends = (glyphs.strokes & end for end in (columns < own.x + own.width / 3, columns > own.x + own.width * 2 / 3))
    is_whole = int(np.ptp(np.flatnonzero(glyphs.mask.any(0)))) > WHOLE * (own.width - own.height)
    level, is_long = glyphs.statistics.level, len(look.track.found) > 1
    return is_whole and is_long and all(motion(look, level, end, shown, visibility) <= MOVED for end in ends)


def is_centred(box: Box, footage: Footage) -> bool:
    return abs((box.x + box.width / 2) / footage.width - 0.5) < CENTRED


def moves_behind(statistics: LineStatistics, strokes: np.ndarray, background: np.ndarray, share: float = 0.5) -> bool:
    """share: of the strokes that must be steady."""
    if statistics.deviation is None:
        return False
    steady, moving = np.quantile(statistics.deviation[strokes], share), np.median(statistics.deviation[background])
    return bool(moving > MOVES * steady + 2)


def moments_alone(statistics: LineStatistics, strokes: np.ndarray, background: np.ndarray) -> list[int]:
    """The frames at which a line appears or goes, while what is beside and behind it remains."""
    return [
        moment
        for change, moment in zip(statistics.changes, statistics.moments)
        if float(np.median(change[strokes])) > REMAINS * float(np.median(change[background])) + 3
    ]


def _is_in_front(glyphs: Glyphs, height: int) -> bool:
    """Whether something moves right beside the letters, in the frames in which they have their usual brightness.

    This finds a title that fades in and out with its shot, even if most of the picture behind it is still.
    """
    frames, beside = glyphs.statistics.frames.astype(np.float32), glyphs.beside(height)
    if not beside.any():
        return False
    levels = np.median(frames[:, glyphs.strokes], axis=1)
    usual = frames[np.abs(levels - np.quantile(levels, 0.5, method="lower")) < AS_BRIGHT]
    deviation = np.abs(usual - usual.mean(0)).mean(0)
    steady, moving = (np.quantile(deviation[part], PART) for part in (glyphs.strokes, beside))
    return bool(moving > MOVES * steady + 2)


def _are_next(line: Box, other: Box) -> bool:
    """Whether one of two lines is just above the other."""
    lower, taller = sorted((line.height, other.height))
    apart = abs(line.y + line.height / 2 - other.y - other.height / 2)
    level = max(line.x, other.x) < min(line.x + line.width, other.x + other.width)
    return level and taller < 2 * lower and apart < TOGETHER * lower


def _is_cut(frame: int, footage: Footage) -> bool:
    return any(frame == start for start, _ in footage.shots)
