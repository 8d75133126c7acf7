"""`find_text`: the lines of burnt-in text of a clip."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import NamedTuple

import numpy as np

from vidinpaint.core.ranges import Range, by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.area import Area
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.activity import Activity
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.edges import LetterEdges
from vidinpaint.detection.text.animated.every_frame import in_every_frame
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.captions import TURN, closely, hiding_words, overlooked, takes_turns
from vidinpaint.detection.text.comparisons import Comparisons
from vidinpaint.detection.text.credits.find import with_credits
from vidinpaint.detection.text.flying_comments import with_comments
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.glyphs import Glyphs, glyphs_of
from vidinpaint.detection.text.known_marks import without_marks
from vidinpaint.detection.text.linking import SAME, Linker, share
from vidinpaint.detection.text.looks import Look, looks_at
from vidinpaint.detection.text.moving import Chain, MovingLinker, overlays, passes
from vidinpaint.detection.text.moving_lines import moving_lines, without_moving
from vidinpaint.detection.text.overlay import (
    FADING,
    PlaceOf,
    in_time,
    is_overlay,
    is_plain_subtitle,
    is_with,
    place_in,
    rests,
    seconds,
)
from vidinpaint.detection.text.planes import in_plane
from vidinpaint.detection.text.probability_map import FindLines, Found, level_lines
from vidinpaint.detection.text.reading import read_lines
from vidinpaint.detection.text.samples import Track, sampled
from vidinpaint.detection.text.shade import shade_of
from vidinpaint.detection.text.short_lines import ShortLines, gaps
from vidinpaint.detection.text.slanted.find import views_of
from vidinpaint.detection.text.slanted.stays import Stay, stays_among
from vidinpaint.detection.text.slanted.view import View
from vidinpaint.detection.text.steady_part import steady_part
from vidinpaint.detection.text.tickers.find import with_tickers
from vidinpaint.detection.text.timing import timed
from vidinpaint.detection.text.titles.find import moving_titles
from vidinpaint.detection.text.titles.ways import SURE, WIDE
from vidinpaint.detection.text.usual_boxes import with_usual_boxes
from vidinpaint.detection.text.whole_lines import whole_line
from vidinpaint.numerics.threads import few_at_once, made_ahead

ROUNDS = 3  # of looking for short words beside those that were found, each of which may tell of another one
LONG = 2.0  # seconds in which a letter would have been found more than once
SEVERAL = 0.8  # seconds of which three frames are sampled
OUTSIDE, BOXED = 0.3, 0.85  # share of a mask beyond the box of its line; that of a rectangle which a shaded box fills
TALLEST = 0.2  # of the frame's height; what is higher is no line of subtitles or credits
TALLEST_TITLE, CERTAIN = 1 / 3, 0.97  # the same of a title, and the score of the detector that such a line needs


class _Line(NamedTuple):
    """beside: see `Track.beside`; frames, visibility: see `timed`; glyphs: None if it has no strokes."""

    beside: list[Track]
    look: Look
    frames: Range
    visibility: np.ndarray
    glyphs: Glyphs | None


def find_text(
    footage: Footage, find: FindLines, only: Area, without: Area, scene: bool, read: bool = False
) -> list[Detection]:
    """Lines of burnt-in text, in the order in which they appear.

    only     the area in which lines count; without a part: everywhere
    without  the area in which they do not
    scene    whether text of the scene counts as well
    read     whether they get their `text`; a panel or an ornament gets that of its line. Default: False
    """
    search = SingleFrames(level_lines(find), lambda line: _counts(line, footage, only, without), GlyphNetwork())
    still, chains, stays = _follow(footage.for_step(0.3), find, search.counts)
    chains = with_comments(footage.for_step(0), overlays(chains, still), chains)
    lines = _level_text(footage.for_step(0.7), still, chains, search, scene, read)
    for view in views_of(footage, stays):
        lines += _slanted_text(footage, view, search, scene, read)
    return sorted(lines, key=lambda line: (line.start, line.box))


def _slanted_text(whole: Footage, view: View, search: SingleFrames, scene: bool, read: bool) -> list[Detection]:
    """The lines that rest in the middle of a view, as they lie in the whole footage."""
    footage = view.footage(whole)
    search = replace(search, counts=lambda line: share(line.box, view.lines) >= SAME)
    still, _, _ = _follow(footage, search.find, search.counts)
    captions, others, _ = _resting_lines(footage, still, search, partial(view.place_in, whole), scene, read)
    lines = read_lines(footage, [*in_every_frame(footage, captions, [], others, search), *others])
    return [back for line in lines if (back := view.turned_back(line, Box(0, 0, whole.width, whole.height)))]


def _level_text(
    footage: Footage, still: list[Track], chains: list[Chain], search: SingleFrames, scene: bool, read: bool
) -> list[Detection]:
    still = without_marks(still, footage)
    moving = by_time(chains, Chain.frames)
    passed = {track for track in still if any(passes(chain, track) for chain in moving(*track.frames()))}
    slow = [track for track in still if track in passed and len(track.found) > 1]  # words move evenly as a line zooms
    still = [track for track in still if track not in passed and not _is_chance(track, footage)]
    chains = with_credits(footage.for_step(0), chains, search)
    still, slow = (without_moving(tracks, chains, footage) for tracks in (still, slow))
    place_of = partial(place_in, footage)
    captions, others, restless = _resting_lines(footage.for_step(0.45), still, search, place_of, scene, read)
    bands, chains = with_tickers(footage, chains)
    others += [*bands, *moving_lines(footage.for_step(0.05), chains, search.network)]
    titles = moving_titles(footage.for_step(0.05), [*restless, *slow], search, scene)
    lines = [*in_every_frame(footage.for_step(0.45), captions, titles, others, search), *others]
    return read_lines(footage.for_step(0), lines) if read else lines


def _resting_lines(
    footage: Footage, still: list[Track], search: SingleFrames, place_of: PlaceOf, scene: bool, read: bool
) -> tuple[list[Caption], list[Detection], list[Track]]:
    """The lines that are laid over the footage; second those on a page, where much other text has their style.

    Third, the tracks of lines that do not rest, apart from those on a page.
    """
    during = by_time(still, Track.frames)
    activity = Activity(footage, still)
    found, unsure, settled, styles = [], [], [], {}
    examine = partial(_examined, footage, search, during, scene)
    for _, look, (start, stop), visibility, glyphs in _lines(footage, still, examine, activity):
        if glyphs is None:
            continue
        line = Detection("text", start, stop, *trimmed(look.box, glyphs.mask), look.track.confidence)
        place = place_of(look.track, (start, stop), during(*look.track.frames()))
        if place.page or rests(look, glyphs, (start, stop), visibility):
            settled.append(line)
        if not place.page:
            shade = glyphs.shade if is_plain_subtitle(look.track.box, footage) else None
            styles[line] = look.track.box, LetterEdges.of(glyphs.statistics.level, glyphs.mask), shade
        sure = place.subtitle or not _is_doubtful(look.track, seconds(footage, start, stop))
        sure = sure and not _is_figure(line, look.track)
        if scene or (sure and is_overlay(look, glyphs, (start, stop), visibility, activity.values, footage, place)):
            found.append(line)
        elif (start, stop) not in footage.shots:
            unsure.append(line)
    found = _with_related(found, unsure)
    near = _near(found)
    captions = [Caption(in_time(line, near(line)), *styles[line]) for line in found if line in styles]
    captions = with_usual_boxes(captions, footage)
    if read:
        lines = read_lines(footage.for_step(0), [caption.line for caption in captions])
        captions = [replace(caption, line=line) for caption, line in zip(captions, lines)]
    return captions, [in_time(line, near(line)) for line in found if line not in styles], _without(still, settled)


def _examined(
    footage: Footage, search: SingleFrames, during: Callable[[int, int], list[Track]], scene: bool, part: Look
) -> _Line:
    """The whole line of which a part was found, with its time and its pixels; during: the tracks of some frames."""
    seen = whole_line(part, search.find)
    start, stop, visibility = timed(seen, footage.shots)
    with_glyphs = partial(_with_glyphs, footage, search.network, visibility, (start, stop), during(start, stop))
    look, glyphs = with_glyphs(seen)
    if glyphs and not scene and (box := steady_part(look, glyphs, search.find)):
        look, glyphs = with_glyphs(replace(seen, track=replace(seen.track, box=box)))
    return _Line(seen.track.beside(start, stop), look, (start, stop), visibility, glyphs)


def _with_glyphs(
    footage: Footage, network: GlyphNetwork, visibility: np.ndarray, shown: Range, others: list[Track], seen: Look
) -> tuple[Look, Glyphs | None]:
    """What matters of a line, and its pixels there. others: the lines that are shown at the same time."""
    boxes = [track.box for track in others if share(track.box, seen.track.box) < SAME]
    shade = shade_of(seen, visibility, *shown, boxes, footage.shots)
    look = seen.near(None if shade is None else shade.box)
    return look, glyphs_of(look, visibility, *shown, boxes, network, shade)


def _without(tracks: list[Track], lines: list[Detection]) -> list[Track]:
    """Those that are not of one of the lines."""
    during = by_time(lines, Detection.frames)

    def is_of(track: Track, line: Detection) -> bool:
        return line.start <= track.first and track.last < line.stop and share(line.box, track.box) >= SAME

    return [track for track in tracks if not any(is_of(track, line) for line in during(*track.frames()))]


def _follow(
    footage: Footage, find_all: FindLines, counts: Callable[[Found], bool]
) -> tuple[list[Track], list[Chain], list[Stay]]:
    """The level lines that stay at their place, those that may move, and the slanted ones that stay."""
    find = level_lines(find_all)
    at_hand: dict[int, np.ndarray] = {}

    def read(frame: int) -> np.ndarray:
        return at_hand[frame] if frame in at_hand else footage.rgb(frame, frame + 1)[0]

    def linked() -> list[Track]:
        linker = Linker(comparisons)
        for frame in sorted(lines):
            linker.add(frame, lines[frame])
        return linker.finish(len(footage))

    every: dict[int, list[Found]] = {}
    lines: dict[int, list[Found]] = {}
    frames, comparisons = sampled(footage), Comparisons(read)
    linker, moving = Linker(comparisons), MovingLinker()
    for picture, previous, frame in zip(made_ahead(map(read, frames), 2), [-1, *frames], frames):
        at_hand = {previous: at_hand.get(previous, picture), frame: picture}  # the reader is busy with later ones
        every[frame] = list(filter(counts, find_all(picture)))
        lines[frame] = [line for line in every[frame] if line.slant is None]
        linker.add(frame, lines[frame])
        moving.add(frame, picture, [line for line in lines[frame] if line.box.height <= TALLEST * footage.height])
        footage.progress(frame - previous)
    for frame in sorted(hiding_words(linker.finish(len(footage)))):
        lines[frame] = list(filter(counts, find(read(frame))))
    short = ShortLines(find)
    for frame, place in gaps(frames, linked(), footage):
        lines[frame] += filter(counts, short.lines(read(frame), place))
    looked: set[int] = set()
    for _ in range(ROUNDS):
        places = {frame: word for frame, word in overlooked(linked()) if frame in lines and frame not in looked}
        for frame in sorted(places):
            lines[frame] += filter(counts, closely(find, read(frame), places[frame]))
        looked |= places.keys()
    still = linked()
    return still, moving.chains, stays_among(every)


def _with_related(found: list[Detection], unsure: list[Detection]) -> list[Detection]:
    """The lines, and those unsure ones that are of the same subtitle or follow them at once, one after the other."""
    near, related, waiting = _near(unsure), dict.fromkeys(found), list(found)
    while waiting:
        line = waiting.pop()
        new = [one for one in near(line) if one not in related and (is_with(one, line) or takes_turns(one, line))]
        related |= dict.fromkeys(new)
        waiting += new
    return list(related)


def _near(lines: list[Detection]) -> Callable[[Detection], list[Detection]]:
    """near(line): those of the lines that are shown with it, or just before or after it."""
    during, reach = by_time(lines, Detection.frames), max(TURN, FADING) + 1
    return lambda line: during(line.start - reach, line.stop + reach)


def _lines(
    footage: Footage, tracks: list[Track], examine: Callable[[Look], _Line], activity: Activity
) -> Iterator[_Line]:
    """The line of each track, and the others that were taken for the same."""
    while tracks:
        others: list[Track] = []
        for plane in sorted({track.plane for track in tracks}):
            shown = [track for track in tracks if track.plane == plane]
            looks = looks_at(in_plane(footage, plane).for_step(len(shown) / len(tracks)), shown, activity)
            for line in few_at_once(examine, looks):
                others += line.beside
                yield line
        tracks, footage = others, footage.for_step(0)  # the few lines beside them take little time


def _is_chance(track: Track, footage: Footage) -> bool:
    """Whether something like a letter stays for long, but was taken for one only once, and in doubt."""
    return _is_doubtful(track, 0) and seconds(footage, *track.frames()) > LONG


def _is_doubtful(track: Track, lasting: float) -> bool:
    """Whether something short was taken for text only once: with a low score, or although it lasts so many seconds."""
    is_once = len(track.found) == 1 and track.box.width < WIDE * track.box.height
    return is_once and (track.confidence < SURE or lasting > SEVERAL)


def _is_figure(line: Detection, track: Track) -> bool:
    """Whether something short goes on far beyond where it was read, and is no box: a drawn figure looks like a sign."""
    outside = 1 - line.drawn(track.box).sum() / line.mask.sum()
    return bool(track.box.width < WIDE * track.box.height and outside > OUTSIDE and line.mask.mean() < BOXED)


def _counts(line: Found, footage: Footage, only: Area, without: Area) -> bool:
    box, size = line.box, (footage.width, footage.height)
    length, height = (line.slant.length, line.slant.height) if line.slant else (box.width, box.height)
    tallest = TALLEST_TITLE if line.score >= CERTAIN and length >= WIDE * height else TALLEST
    inside = not only.parts or only.holds(box, *size)
    return inside and not without.holds(box, *size) and height <= tallest * footage.height
