"""`sightings`: what looks like a mark to the network for mattes in whole frames, and whether it lies where marks do.

Window frames, road markings and signs may look like marks, too. Limits were chosen so that of 1,343 photos hardly any
has such a thing at one of these places: in a corner, at the left or right edge, or in the middle.
"""

from collections.abc import Callable, Iterator
from functools import cache
from typing import NamedTuple

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.marks.border import touches_edge
from vidinpaint.detection.marks.view import CERTAIN, GAP, LIKELY, View
from vidinpaint.detection.marks.written import SCORE, is_in_corner, is_level
from vidinpaint.detection.text.probability_map import FindLines, Found
from vidinpaint.numerics.morphology import bounding_box, groups_of, parts_at

CRISP = 0.25  # of the likely pixels of a mark are certain, at least
CRISP_EMBLEM = 0.6  # the same of one that is not as long as a word: a piece of litter had .31, an icon .87
CRISP_OPAQUE = 0.5  # the same of an emblem that may be opaque: in the corner of a photo, a lamp had .45
CRISP_LEVEL = 0.35  # the same of an exactly level word that may be opaque
CRISP_WORD = 0.15  # the same of one word among others
EXACTLY = 0.997  # see `is_level`: a matte has no edges of the scene that would blur its angle
FEW = 3  # opaque things that look like marks in a frame, at most: a recording of a screen has many
OF_LINE = 0.03  # of the box of a centred line is certain, at least: of signs in photos up to .006, of marks from .07
LONG = 1.7  # the width of a word over its height, at least; it may be tilted
SMALLEST = 120  # pixels of a mark
MOST_OPAQUE = 0.85
TALLEST = 0.2  # of the frame's height, in a corner or at an edge
ASIDE = 0.08  # of the frame's width, between a mark and the left or right edge
OFF_CENTRE, NARROWEST = 0.03, 0.2  # of the frame's sides, in the middle
SPACE = 0.03  # of the frame's longer side: half of the space between the words of a large mark
PLAIN, ALIKE = 0.6, 3 / 255  # of a slide, that has one colour; and by how much it differs there
HEADLINE = 0.75  # of the frame's height; below it, news have their headlines

Lines = Callable[[], list[Found]]
"""lines(): those of the text in a view."""


class Sighting(NamedTuple):
    """pixels: bool (h, w), of the size of the view; is_placed: whether it counts even if nothing moves."""

    pixels: np.ndarray
    is_placed: bool


class _Group(NamedTuple):
    """Likely pixels that lie together, bool (h, w); crisp: the share of them that are certain."""

    pixels: np.ndarray
    box: Box
    crisp: float
    is_opaque: bool


def sightings(view: View, find_lines: FindLines) -> list[Sighting]:
    """All of them, those first that hold others."""
    groups = _groups(view, _likely(view), GAP)
    lines = cache(lambda: find_lines((255 * view.mean).round().astype(np.uint8)))
    placed = [*_centred_lines(view, lines), *_centred_words(view, groups), *_signs(view, groups, lines)]
    return [Sighting(pixels, True) for pixels in placed] + _transparent(groups)


def transparent_sightings(view: View) -> list[Sighting]:
    """Only those that are half-transparent and crisp, wherever they are."""
    return _transparent(_groups(view, _likely(view), GAP))


def _transparent(groups: list[_Group]) -> list[Sighting]:
    return [
        Sighting(one.pixels, _is_cornered(one) or _is_centred(one.box, *one.pixels.shape))
        for one in groups
        if not one.is_opaque and one.crisp > (CRISP if _is_long(one.box) else CRISP_EMBLEM)
    ]


def _signs(view: View, groups: list[_Group], lines: Lines) -> Iterator[np.ndarray]:
    """Emblems in a corner, and level words there or at an edge, which may be opaque; not the text of a slide."""
    crisp = [one for one in groups if one.crisp > (CRISP_LEVEL if _is_long(one.box) else CRISP_OPAQUE)]
    if sum(one.is_opaque for one in crisp) > FEW:
        return
    for one in crisp:
        if _is_long(one.box):
            is_placed = _is_cornered(one) or (_is_aside(one) and not _is_plain(view))
            counts = is_placed and _is_level(view, one) and _is_alone(one, lines())
        else:
            counts = _is_cornered(one)
        if counts:
            yield one.pixels


def _centred_words(view: View, groups: list[_Group]) -> Iterator[np.ndarray]:
    """Half-transparent words, level or not, whose certain pixels together are about in the middle."""
    words = [one.pixels for one in groups if one.crisp > CRISP_WORD and not one.is_opaque]
    certain = view.matte.changed > CERTAIN
    for one in _groups(view, np.any(words, axis=0), round(SPACE * max(certain.shape))) if words else ():
        box = bounding_box(one.pixels & certain)
        if box and one.crisp > CRISP and _is_centred(box, *certain.shape, most=2 * OFF_CENTRE):
            yield one.pixels


def _centred_lines(view: View, lines: Lines) -> Iterator[np.ndarray]:
    """Where clutter hides some letters from the network, or adds to them, the box of their line tells more."""
    changed = view.matte.changed
    certain = changed > CERTAIN
    if not certain[len(certain) // 3 : -len(certain) // 3].any():
        return
    for line in lines():
        if _is_centred(line.box, *changed.shape) and certain[line.box.slices].mean() > OF_LINE:
            pixels = np.zeros(changed.shape, bool)
            pixels[line.box.slices] = changed[line.box.slices] > LIKELY
            if not _is_opaque(view, pixels):
                yield pixels


def _likely(view: View) -> np.ndarray:
    return parts_at(view.matte.changed > CERTAIN, view.matte.changed > LIKELY)


def _groups(view: View, pixels: np.ndarray, gap: int) -> list[_Group]:
    return [
        _Group(part, box, float((view.matte.changed[part] > CERTAIN).mean()), _is_opaque(view, part))
        for part in groups_of(pixels, gap)
        if part.sum() >= SMALLEST and (box := bounding_box(part))
    ]


def _is_opaque(view: View, pixels: np.ndarray) -> bool:
    return bool(np.quantile(view.matte.alpha[pixels], 0.9) >= MOST_OPAQUE)


def _is_level(view: View, group: _Group) -> bool:
    rows = group.box.expanded(0, GAP, *group.pixels.shape[::-1])
    return is_level(view.matte.alpha * group.pixels, rows, EXACTLY)


def _is_plain(view: View) -> bool:
    grey = view.mean.mean(2)
    return bool((np.abs(grey - np.median(grey)) < ALIKE).mean() > PLAIN)


def _is_alone(group: _Group, lines: list[Found]) -> bool:
    """Whether the frame has no other word, apart from other marks and from a headline."""
    height, width = group.pixels.shape
    words = (line.box for line in lines if line.score > SCORE and _is_long(line.box))
    return all(
        box.overlaps(group.box) or box.y > HEADLINE * height or is_in_corner(box, height, width) for box in words
    )


def _is_long(box: Box) -> bool:
    return box.width > LONG * box.height


def _is_centred(box: Box, height: int, width: int, *, most: float = OFF_CENTRE) -> bool:
    off = max(abs((box.x + box.width / 2) / width - 0.5), abs((box.y + box.height / 2) / height - 0.5))
    return off < most and box.width > NARROWEST * width


def _is_cornered(group: _Group) -> bool:
    return is_in_corner(group.box, *group.pixels.shape) and group.box.height < TALLEST * len(group.pixels)


def _is_aside(group: _Group) -> bool:
    box, (height, width) = group.box, group.pixels.shape
    is_small = box.height < TALLEST * height and box.width < width / 2
    return min(box.x, width - box.x - box.width) < ASIDE * width and is_small and not touches_edge(box, height, width)
