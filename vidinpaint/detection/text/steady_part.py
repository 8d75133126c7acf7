"""`steady_part`: a caption before the large letters of a banner, for which the detector has drawn one box.

The banner passes by, but its box seems to hold a line that rests, because the caption does.
"""

from functools import reduce

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.glyphs import Glyphs
from vidinpaint.detection.text.linking import SAME, TALLER, share
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.planes import high_frequencies
from vidinpaint.detection.text.probability_map import FindLines

STEADY = 8.0  # grey levels of deviation; nine tenths of a caption have less than 5


def steady_part(look: Look, glyphs: Glyphs, find: FindLines) -> Box | None:
    """The box of lower letters that are steady, if those that were taken for the line's are not; else None."""
    level, deviation, own = glyphs.statistics.level, glyphs.statistics.deviation, look.track.box
    if deviation is None or not glyphs.is_smear:
        return None
    steady = level - high_frequencies(level, own.height) * (cv2.medianBlur(deviation, 3) > STEADY)
    found = (line.moved(look.box.x, look.box.y).box for line in find(np.dstack([cv2.convertScaleAbs(steady)] * 3)))
    lower = [box for box in found if share(box, own) >= SAME and TALLER * box.height < own.height]
    return reduce(Box.union, lower) if lower else None
