"""`find_crops`: the rectangles of a frame that are worked on to inpaint the masks in it.

A small mask in a large frame should cost little, but the background behind it must come into view inside the crop.
Therefore each box of a mask is expanded until it has four times the pixels that are masked, and by at least `margin`: a
moving camera reveals the background beside the mask, motion is followed up to one step past the mask's edge, and a
motion model needs more known pixels than the mask hides. A filled box grows by half its width and height on each side,
that of letters by next to nothing. Where the frame allows it, a crop has sides of at least 128 pixels, because optical
flow uses a pyramid and fails on smaller pictures.
"""

import math
from collections.abc import Iterable, Sequence

from vidinpaint.core.window import Box
from vidinpaint.flow.downscaling import LONGEST

MIN_SIDE = 128  # pixels
LEAST_BAR = 16  # pixels of a bar that must be seen beside a mask
AREA = 4.0  # pixels of a crop for each that is masked, at least
MAX_FAST_AREA, MAX_FAST_AREA_LARGE = 110_000, 200_000
"""Pixels of a crop up to which a fast camera may enlarge it; the same in frames that are downscaled for flow. Under a
box at 720 lines, the larger one gains .4 dB in the 20 cases that it changes; at 240 lines, two cases lost 1.6 dB."""


def find_crops(
    masks: Iterable[tuple[Box, ...]],
    width: int,
    height: int,
    margin: int,
    reach: int = 0,
    filled: float = 1.0,
    picture: Box | None = None,
    panes: Sequence[Box] = (),
) -> tuple[Box, ...]:
    """Boxes, sorted and without overlap, that hold all masks of all frames with their margins.

    masks    for each frame the boxes of its masks, inside a frame of width x height pixels
    margin   smallest distance in pixels from a mask to the edge of its crop
    reach    larger distance in pixels that a fast camera needs, as far as MAX_FAST_AREA(_LARGE) allows. Default: 0
    filled   share of the boxes that is masked, 0 to 1. Default: all of it
    picture  the part of the frame between black bars, with even edges. Crops end there: a mask that reaches into a bar
             gets one on each side, unless it hides all of the bar. Default: None, there are none
    panes    the parts of the picture in a split screen, at which crops end in the same way. Default: none

    Edges lie on even pixels or on the edge of the frame, so that they coincide with chroma samples.
    """
    expansion = max(0.0, (math.sqrt(AREA * filled) - 1) / 2)
    fast_area = MAX_FAST_AREA if max(width, height) <= LONGEST else MAX_FAST_AREA_LARGE
    boxes = _distinct(masks)
    crops: list[Box] = []
    for part in _parts(Box(0, 0, width, height), picture, panes, boxes):
        own: list[Box] = []
        for box in filter(None, map(part.intersection, boxes)):
            own = _with(own, _crop_of(box, part, max(margin, min(reach, _max_reach(box, fast_area))), expansion))
        crops += _joined_where_cheap(own)
    return tuple(sorted(crops))


def _distinct(masks: Iterable[tuple[Box, ...]]) -> list[Box]:
    """The boxes of all frames, each of them once."""
    found: dict[Box, None] = {}
    previous: tuple[Box, ...] | None = None
    for boxes in masks:
        if boxes is not previous:  # a mask that does not change has the same tuple in all frames
            found |= dict.fromkeys(boxes)
        previous = boxes
    return list(found)


def _parts(frame: Box, picture: Box | None, panes: Sequence[Box], boxes: list[Box]) -> list[Box]:
    """The picture, or its panes, and each of its bars; not divided where a part cannot be completed from itself."""

    def is_hidden(part: Box) -> bool:
        wider = (box.expanded(LEAST_BAR, LEAST_BAR, frame.width, frame.height) for box in filter(part.overlaps, boxes))
        return any(box.intersection(part) == part for box in wider)

    def holds_its_masks(bar: Box) -> bool:
        """Whether all masks on a bar lie within it, as that of a ticker: they are filled from the bar alone."""
        return all(box.intersection(bar) == box != bar for box in filter(bar.overlaps, boxes))

    bars = _bars(frame, picture) if picture else []
    if any(is_hidden(bar) and not holds_its_masks(bar) for bar in bars):
        return [frame]
    return [*panes, *bars] if panes and not any(map(is_hidden, panes)) else [picture or frame, *bars]


def _bars(frame: Box, picture: Box) -> list[Box]:
    right, bottom = picture.x + picture.width, picture.y + picture.height
    sides = (
        (0, 0, frame.width, picture.y),
        (0, bottom, frame.width, frame.height - bottom),
        (0, picture.y, picture.x, picture.height),
        (right, picture.y, frame.width - right, picture.height),
    )
    return [Box(*side) for side in sides if min(side[2:])]


def _max_reach(box: Box, area: int) -> int:
    """The margin m with which a box has so many pixels, or six times its own: (w + 2 m) (h + 2 m) = area."""
    area = max(area, 6 * box.area)
    sides = box.width + box.height
    return int((math.sqrt(sides**2 - 4 * (box.area - area)) - sides) / 4)


def _crop_of(box: Box, limits: Box, margin: int, expansion: float) -> Box:
    """The crop for the box of one mask, expanded on each side by a share of its size, and by at least the margin."""
    by_x = max(margin, round(box.width * expansion))
    by_y = max(margin, round(box.height * expansion))
    crop = box.within(limits).expanded(by_x, by_y, limits.width, limits.height)
    left, right = _even_side(crop.x, crop.x + crop.width, limits.width)
    top, bottom = _even_side(crop.y, crop.y + crop.height, limits.height)
    return Box(limits.x + left, limits.y + top, right - left, bottom - top)


def _even_side(start: int, stop: int, length: int) -> tuple[int, int]:
    """start:stop with even ends and at least MIN_SIDE long, moved inwards at the edge of the frame where necessary."""
    missing = max(0, min(MIN_SIDE, length) - (stop - start))
    start = min(max(0, start - missing // 2), max(0, length - max(MIN_SIDE, stop - start)))
    stop = max(stop, min(length, start + MIN_SIDE))
    return start - start % 2, min(length, stop + stop % 2)


def _with(crops: list[Box], box: Box) -> list[Box]:
    """Crops without overlap, and one more box; boxes that overlap are joined until none do."""
    while overlapping := [crop for crop in crops if crop.overlaps(box)]:
        crops = [crop for crop in crops if crop not in overlapping]
        for crop in overlapping:
            box = box.union(crop)
    return [*crops, box]


def _joined_where_cheap(crops: list[Box]) -> list[Box]:
    """Crops joined where their common box is not larger than both together: one crop costs less than two."""
    while pair := _cheap_pair(crops):
        crops = _with([crop for crop in crops if crop not in pair], pair[0].union(pair[1]))
    return crops


def _cheap_pair(crops: list[Box]) -> tuple[Box, Box] | None:
    for index, one in enumerate(crops):
        for other in crops[:index]:
            if one.union(other).area <= one.area + other.area:
                return one, other
    return None
