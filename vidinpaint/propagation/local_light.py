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
BESIDE_OBJECT = 0.005  # more where an object's own shade lies along the border, which must not spread
FLASH = 0.02
"""Correction at both sides of a mask from which on they count alone: before and after a flash, both directions of time
agree, and hold all other pixels."""
MIN_REACH, MAX_REACH = 1.5, 12.0  # relative to the usual one; less is not worth the time, which grows with it
BRIDGED = 8  # pixels of a mask's width through which the usual reach carries all of a change


def light_change(x: np.ndarray, correction: np.ndarray, flow: FlowPair) -> tuple[float, float]:
    """The usual correction near the border of a frame's masks, and how many times farther corrections are to reach.

    The reach is 1 or more, and sets in gradually, or the result would flicker.

    x           int (N,): columns of all mask pixels of the frame, in reading order
    correction  float32 (N,): the largest change of a channel that has closed their seams
    flow        the larger its step, the larger the frames, and the fewer pixels are near the border
    """
    sample, starts = np.sort(correction[::SAMPLED]), np.flatnonzero(np.diff(x, prepend=-2) != 1)
    at_sides = min(median(correction[starts]), median(correction[starts - 1]))
    usual = float(max(sample[int((1 - 0.5 / flow.step) * len(sample))], 2 * (at_sides - FLASH)))
    excess = usual - STEADY - BESIDE_OBJECT * flow.background
    reach = min(1 + flow.step * excess / STEADY, len(x) / len(starts) / BRIDGED, MAX_REACH)
    return usual, reach if reach >= MIN_REACH else 1.0
