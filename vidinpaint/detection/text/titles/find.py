"""`moving_titles`: lines that move, but not with the scene, with a mask for each frame."""

from collections.abc import Iterator
from dataclasses import replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.gathering import gather
from vidinpaint.detection.text.glyphs import glyphs_of
from vidinpaint.detection.text.linking import SAME, share
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.planes import in_plane
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.timing import timed
from vidinpaint.detection.text.titles.evidence import is_title
from vidinpaint.detection.text.titles.following import followed
from vidinpaint.detection.text.titles.title import Title
from vidinpaint.detection.text.titles.ways import Way, middle_one, ways_of
from vidinpaint.detection.text.whole_lines import whole_line
from vidinpaint.numerics.affine import seen_through, translation

SHORTEST = 0.6  # seconds for which a title can be followed


def moving_titles(footage: Footage, tracks: list[Track], search: SingleFrames, scene: bool) -> list[Caption]:
    """Those among the tracks of lines that do not rest; scene: whether text of the scene counts as well."""
    found: list[Caption] = []
    for way, grey in _with_pictures(ways_of(tracks, footage), footage):
        for title in _lines_on(way, grey, footage, search):
            found += title.captions() if scene or is_title(title, grey, footage) else []
    return found


def _with_pictures(ways: list[Way], footage: Footage) -> Iterator[tuple[Way, np.ndarray]]:
    """Each way with uint8 (T, h, w), its picture in all of its frames; the clip is read once for each plane."""

    def of_plane(plane: int, shown: list[Way]) -> Iterator[tuple[Way, np.ndarray]]:
        seen, wanted = in_plane(footage, plane).for_step(len(shown) / len(ways)), [way.frames for way in shown]
        for number, grey in gather(seen, wanted, lambda number, _, grey: shown[number].picture(grey)):
            yield shown[number], grey

    for plane in sorted({way.plane for way in ways}):
        yield from of_plane(plane, [way for way in ways if way.plane == plane])


def _lines_on(way: Way, grey: np.ndarray, footage: Footage, search: SingleFrames) -> Iterator[Title]:
    """The line in the middle of the way; then those of the tracks that it does not explain."""
    waiting = list(way.tracks)
    while waiting:
        track = middle_one(waiting)
        waiting.remove(track)
        if title := _title_of(track, way, grey, footage, search):
            waiting = [other for other in waiting if not title.is_at(*other.in_the_middle())]
            yield title


def _title_of(track: Track, way: Way, grey: np.ndarray, footage: Footage, search: SingleFrames) -> Title | None:
    """None if its line has no strokes, or cannot be followed."""
    frame, seen = track.in_the_middle()
    number, box = way.frames.index(frame), way.in_picture(seen)
    letters = search.masked(Found(box, track.confidence), frame, grey[number])
    course = letters and followed(grey, number, box, letters.drawn(box))
    if not course or course.last - course.first < footage.frames_in(SHORTEST):
        return None
    track = replace(track, box=box, first=way.frames[course.first], last=way.frames[course.last])
    steady = np.stack([seen_through(one, picture[..., None], picture.shape) for one, picture in zip(course.maps, grey)])
    whole = Box(0, 0, *grey.shape[:0:-1])
    look = whole_line(Look(track, whole, np.array(way.frames), steady), search.find).near(None)
    others = [line.box for line in search.find(np.dstack([grey[number]] * 3)) if share(line.box, look.track.box) < SAME]
    start, stop, visibility = timed(look, footage.shots)
    glyphs = glyphs_of(look, visibility, start, stop, others, search.network)
    maps = course.maps @ translation(look.box.x, look.box.y)
    return None if glyphs is None else Title(way, look, maps, range(start, stop), glyphs, seen)
