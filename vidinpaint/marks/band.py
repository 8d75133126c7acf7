"""`as_band`: a strip of one colour and opacity across the whole frame.

It has no corners, so that the network takes it for a horizon. In a box that was drawn around it, its sides are the rows
at which most columns of most frames change alike.
"""

import numpy as np

from vidinpaint.marks.flat_layer import as_flat_layer
from vidinpaint.marks.matte import Matte
from vidinpaint.marks.statistics import LUMA

FRAMES = 8  # that are looked at, at most
ROUGH = 32  # pixels by which the box is larger than the band, at most
STEP = 0.03  # of the luma over two rows, at a side at least


def as_band(frames: np.ndarray, allowed: np.ndarray) -> Matte | None:
    """The band in a box, bool (h, w), of frames float32 (T, h, w, 3); None if there is none."""
    rows = np.flatnonzero(allowed.all(1))
    if not rows.size:
        return None
    luma = np.pad(frames[:: -(-len(frames) // FRAMES)] @ LUMA, ((0, 0), (1, 1), (0, 0)), "edge")
    steps = np.abs(np.median(luma[:, 2:] - luma[:, :-2], axis=(0, 2)))
    reach = min(ROUGH, len(rows) // 2)
    top, bottom = _side(steps, rows[:reach]), _side(steps, rows[::-1][:reach])
    if top is None or bottom is None:
        return None
    shape, plain = np.zeros(allowed.shape, np.float32), np.zeros_like(frames[0])
    shape[top : bottom + 1] = 1
    return as_flat_layer(Matte(shape, shape, plain, plain, shape, shape), frames, 2)


def _side(steps: np.ndarray, rows: np.ndarray) -> int | None:
    """The row of a side, of some rows from the outside inwards; a band may also end with the frame."""
    if rows.size and steps[rows].max() > STEP:
        return int(rows[steps[rows].argmax()])
    return int(rows[0]) if rows.size and rows[0] in (0, len(steps) - 1) else None
