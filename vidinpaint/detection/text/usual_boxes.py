"""`with_usual_boxes`: the shaded boxes of a film's subtitles are alike, and tell of those that are hard to see.

Before a dark scene, or along one of its edges, a side of a box is not found. The strip that stays is seen in the next
shot, and stains what is inpainted beside it.
"""

from dataclasses import replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.captions import same_middle
from vidinpaint.detection.text.glyphs import GROWTH
from vidinpaint.detection.text.overlay import is_plain_subtitle

NEAREST = 12  # lines before one and after it that it is compared with: the style may change within a clip
FEWEST, MOST = 3, 2 / 3  # number and share of those in its row that must have a box
ALIKE = 0.15  # heights of a line, by which the middles and the heights of lines in one row differ at most
OUTER = 0.25  # quantile of their sides: towards another line, a box that holds both is cut short
SLACK = 0.1  # heights of a line, by which the detector's ends of it are wrong


def with_usual_boxes(captions: list[Caption], footage: Footage) -> list[Caption]:
    """The captions; a subtitle among others with boxes has one as well, and in the same rows at least."""
    subtitles = sorted((one for one in captions if is_plain_subtitle(one.box, footage)), key=lambda one: one.line.start)
    frame, completed = Box(0, 0, footage.width, footage.height), {}
    for number, own in enumerate(subtitles):
        row = [one for one in subtitles[max(0, number - NEAREST) : number + NEAREST + 1] if _in_row(one.box, own.box)]
        boxed = [(one.box, one.shade) for one in row if one.shade]
        if len(boxed) >= max(FEWEST, MOST * len(row)) and (shade := _usual(own, boxed).intersection(frame)):
            line = _with_box(own.line, shade.expanded(GROWTH, GROWTH, frame.width, frame.height))
            completed[own] = replace(own, line=line, shade=shade)
    return [completed.get(one, one) for one in captions]


def _in_row(line: Box, other: Box) -> bool:
    apart = abs(line.y + line.height / 2 - other.y - other.height / 2)
    return same_middle(line, other) and max(apart, abs(line.height - other.height) / 2) <= ALIKE * other.height


def _usual(own: Caption, boxed: list[tuple[Box, Box]]) -> Box:
    """The box of a line, by other lines and their boxes; one that was found keeps its ends."""
    top = np.quantile([shade.y for _, shade in boxed], OUTER, method="lower")
    bottom = np.quantile([shade.y + shade.height for _, shade in boxed], 1 - OUTER, method="higher")
    beside = float(np.median([(shade.width - line.width) / 2 for line, shade in boxed]))
    margin = max(0, round(beside + SLACK * own.box.height))
    ends = own.shade or replace(own.box, x=own.box.x - margin, width=own.box.width + 2 * margin)
    return replace(ends, y=int(top), height=int(bottom - top))


def _with_box(line: Detection, box: Box) -> Detection:
    whole = line.box.union(box)
    mask = line.drawn(whole)
    mask[box.within(whole).slices] = True
    return replace(line, box=whole, mask=mask)
