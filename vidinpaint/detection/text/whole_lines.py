"""`whole_line`: a line of text with the words that were overlooked in single frames.

Over a busy background the detector misses words. The median of the frames that show a line keeps its text and blurs
what moves behind it, so that there the whole line is found.
"""

from dataclasses import replace

import numpy as np

from vidinpaint.detection.text.linking import SHARED, TALLER, rows, share
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.probability_map import FindLines, Found
from vidinpaint.numerics.median import median

OVERLOOKED = 8  # heights of the line at the left and the right, in which there may be words that were not found


def whole_line(look: Look, find: FindLines) -> Look:
    """What is seen of a line, with the box of its track widened to all of its words."""
    track, seen = look.track, look.box
    shown = (look.frames >= track.first) & (look.frames <= track.last)
    height = track.box.height
    near = track.box.within(seen).expanded(OVERLOOKED * height, height, seen.width, seen.height)
    steady = median(look.grey[shown, *near.slices].astype(np.float32)).astype(np.uint8)
    found = [line.moved(seen.x + near.x, seen.y + near.y) for line in find(np.repeat(steady[..., None], 3, 2))]
    box = track.box
    for line in rows([Found(box, track.confidence), *found]):
        if share(line.box, track.box) >= SHARED and line.box.height < TALLER * track.box.height:
            box = box.union(line.box)
    return replace(look, track=replace(track, box=box))
