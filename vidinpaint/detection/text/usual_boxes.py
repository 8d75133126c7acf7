"""`with_usual_boxes`: the shaded boxes of a film's subtitles are alike, and tell of those that are hard to see.

Before a dark scene, or along one of its edges, a side of a box is not found. The strip that stays is seen in the next
shot, and stains what is inpainted beside it.
"""

from dataclasses import replace
from functools import reduce
from typing import NamedTuple, TypeVar

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.captions import same_middle
from vidinpaint.detection.text.glyphs import GROWTH
from vidinpaint.detection.text.overlay import is_plain_subtitle, is_with

_Item = TypeVar("_Item")
NEAREST = 12  # lines before one and after it that it is compared with: the style may change within a clip
FEWEST, MOST = 3, 0.5  # number and share of those in its row that must have a box
ALIKE = 0.15  # heights of a line, by which the middles and the heights of lines in one row differ at most
SLACK = 0.1  # heights of a line, by which the detector's ends of it are wrong


class _Line(NamedTuple):
    """A caption, and the box around all lines of its subtitle, as the detector draws them."""

    caption: Caption
    whole: Box

    @property
    def is_short(self) -> bool:
        """Whether another line of its subtitle is clearly longer."""
        return self.whole.width > self.caption.box.width + self.caption.box.height


def with_usual_boxes(captions: list[Caption], footage: Footage) -> list[Caption]:
    """The captions; a subtitle among others with boxes has one as well, and in the same rows at least."""
    subtitles = sorted((one for one in captions if is_plain_subtitle(one.box, footage)), key=lambda one: one.line.start)
    lines = [_Line(own, _whole(own, _near(subtitles, number))) for number, own in enumerate(subtitles)]
    frame, completed = Box(0, 0, footage.width, footage.height), {}
    for number, own in enumerate(lines):
        if (usual := _usual(own, _near(lines, number))) and (shade := usual.intersection(frame)):
            line = _with_box(own.caption.line, shade.expanded(GROWTH, GROWTH, frame.width, frame.height))
            completed[own.caption] = replace(own.caption, line=line, shade=shade)
    return [completed.get(one, one) for one in captions]


def _near(items: list[_Item], number: int) -> list[_Item]:
    return items[max(0, number - NEAREST) : number + NEAREST + 1]


def _whole(own: Caption, others: list[Caption]) -> Box:
    return reduce(Box.union, (other.box for other in others if is_with(own.line, other.line)), own.box)


def _usual(own: _Line, near: list[_Line]) -> Box | None:
    """The box of a line, by those of others; one that was found keeps its ends. None if boxes are not the rule."""
    boxed = [(one, one.caption.shade) for one in near if one.caption.shade]
    row = [(one, shade) for one, shade in boxed if _in_row(one.caption.box, own.caption.box)]
    if len(row) < max(FEWEST, MOST * sum(_in_row(one.caption.box, own.caption.box) for one in near)):
        return None
    top = _outer([(shade.y, one.whole.y == one.caption.box.y) for one, shade in row])
    bottom = _outer([(_end(shade), _end(one.whole) == _end(one.caption.box)) for one, shade in row])
    return replace(own.caption.shade or _ends(own, boxed), y=top, height=bottom - top) if bottom > top else None


def _in_row(line: Box, other: Box) -> bool:
    apart = abs(line.y + line.height / 2 - other.y - other.height / 2)
    return same_middle(line, other) and max(apart, abs(line.height - other.height) / 2) <= ALIKE * other.height


def _ends(own: _Line, boxed: list[tuple[_Line, Box]]) -> Box:
    """A line with the usual margin; all of its subtitle, if short lines share the box of long ones."""
    shares = [shade.width > one.whole.width - SLACK * one.whole.height for one, shade in boxed if one.is_short]
    text = own.whole if 2 * sum(shares) > len(shares) else own.caption.box
    beside = _outer([((shade.width - one.caption.box.width) // 2, not one.is_short) for one, shade in boxed])
    margin = max(0, beside + round(SLACK * own.caption.box.height))
    return replace(text, x=text.x - margin, width=text.width + 2 * margin)


def _outer(sides: list[tuple[int, bool]]) -> int:
    """The median of those sides that are marked as outer ones, if any are: the others tell of another line."""
    return round(float(np.median([side for side, is_outer in sides if is_outer] or [side for side, _ in sides])))


def _end(box: Box) -> int:
    return box.y + box.height


def _with_box(line: Detection, box: Box) -> Detection:
    whole = line.box.union(box)
    mask = line.drawn(whole)
    mask[box.within(whole).slices] = True
    return replace(line, box=whole, mask=mask)
