"""Light that changes in a part of the picture: a stage lamp, a screen, the shadow of a cloud.

Seams are closed over some pixels only, so that an error at the border of a mask stays there. Under changing light, the
inside would then keep the colours of another time, and stand out as a blotch. An error affects a part of the border,
light all of it: where most pixels near it need a correction, that may reach through the whole mask.
"""

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.median import median

SAMPLED = 7  # step between the pixels that are looked at
STEADY = 0.005  # usual correction up to which the light has not changed
FLASH = 0.02
"""Correction at both sides of a mask from which on they count alone: before and after a flash, both directions of time
agree, and hold all other pixels."""
BESIDE_OBJECT = 0.005  # more where an object's own shade lies along the border, which must not spread
MAX_REACH = 12.0  # relative to the usual one; the time grows with it


def usual_correction(x: np.ndarray, correction: np.ndarray, step: int) -> float:
    """That of half of the pixels near the border, from the corrections float32 (N,) of all mask pixels of a frame.

    x     int (N,): their columns, in reading order
    step  see `FlowPair`: in larger frames, fewer of them are near it
    """
    sample = np.sort(correction[::SAMPLED])
    starts = np.flatnonzero(np.diff(x, prepend=-2) != 1)
    ends_of_rows = min(median(correction[starts]), median(correction[starts - 1]))
    return float(max(sample[int((1 - 0.5 / step) * len(sample))], 2 * (ends_of_rows - FLASH)))


def reach_of(usual: float, flow: FlowPair) -> float:
    """How many times farther corrections are to reach, 1 or more; it sets in gradually, or the result would flicker."""
    steady = STEADY + BESIDE_OBJECT * flow.background
    return min(1 + flow.step * max(0.0, usual - steady) / STEADY, MAX_REACH)
