"""`lingering`: the moments in which a part of a mark is still, or already, seen.

A mark's gradient tells when it comes and goes; an animated icon, or a part that leaves last, has none of it. But the
picture under it then still changes, and that around it does not.
"""

from dataclasses import replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.numerics.morphology import dilate

LONGEST = 6  # frames that a part stays longer, at most
SETTLED = 2  # frames more: then the picture is without the mark
AROUND = 12  # pixels around the mask's box where the picture's own changes are measured
LEAST = 6.0  # grey levels of difference that are seen
DRIFT = 3  # pixels by which an icon leaves its place as it comes or goes
MORE = 2.0  # times the difference around the mark


def lingering(footage: Footage, mark: Detection) -> list[Detection]:
    """The frames before and after those of a mark that show some of it, with a wider mask."""
    before, after = _rest(footage, mark, mark.start - 1, -1), _rest(footage, mark, mark.stop, 1)
    wide, inside = _with_surroundings(footage, mark)
    box, mask = trimmed(wide, dilate(inside, DRIFT))
    times = (mark.start - before, mark.start), (mark.stop, mark.stop + after)
    return [replace(mark, start=start, stop=stop, box=box, mask=mask) for start, stop in times if start < stop]


def _with_surroundings(footage: Footage, mark: Detection) -> tuple[Box, np.ndarray]:
    """A wider box, and the mask in it, bool (h, w)."""
    wide = mark.box.expanded(AROUND, AROUND, footage.width, footage.height)
    inside = np.zeros((wide.height, wide.width), bool)
    inside[mark.box.within(wide).slices] = mark.mask
    return wide, inside


def _rest(footage: Footage, mark: Detection, frame: int, step: int) -> int:
    """How many frames from the given one on show a part of the mark; 0 if a cut is near."""
    settled = frame + step * (LONGEST + SETTLED)
    if not any(first <= min(frame, settled) and max(frame, settled) < last for first, last in footage.shots):
        return 0
    wide, inside = _with_surroundings(footage, mark)
    first, last = sorted((frame, settled))
    grey = footage.grey(first, last + 1)[:, *wide.slices].astype(np.float32)
    difference = np.abs(grey - grey[-1 if step > 0 else 0])[::step]
    shown = difference[:, inside].mean(axis=1) > np.maximum(LEAST, MORE * difference[:, ~inside].mean(axis=1))
    return int(np.flatnonzero(shown[:LONGEST]).max(initial=-1)) + 1
