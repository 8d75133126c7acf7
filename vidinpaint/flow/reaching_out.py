"""How much of what moves by itself under a mask can be seen beside it.

A mask that follows an object hides all of it but for its shadow and a soft edge. A mask that covers a part of something
that moves leaves the rest visible, and that must not be cut off at the mask's border.
"""

import cv2
import numpy as np

from vidinpaint.flow.own_motion import own_speed
from vidinpaint.flow.unreliable_flow import NEAR, TOUCHED
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads

MIN_MOTION, MIN_SHARE = 0.5, 0.1  # pixels, and share of the plane's motion, by which something moves by itself
SLOW = 0.3  # pixels; the same beside masks that may cover a part of anything, such as of a thing held in a hand
MEASURED = 12  # pairs of frames at least, evenly spread
GRAIN = np.ones((3, 3), np.uint8)  # what is smaller is an error of the flow


def reaching_out(
    flow: np.ndarray, background: np.ndarray, masks: np.ndarray, outlined: bool, plain: np.ndarray | None = None
) -> float:
    """Pixels farther than NEAR from a mask that belong to something moving beside it, per masked pixel; the median.

    flow, background float32 (P, H, W, 2): the motion of each frame, and that of the background's plane; masks bool
    (P, H, W); outlined: whether the masks are known to outline an object; plain bool (P, H, W): `plain_places`, which
    do not count. Default: none.
    """
    if not masks.any():
        return 0

    def of_pair(t: int) -> float:
        speed = own_speed(flow[t], background[t], MIN_MOTION if outlined else SLOW, MIN_SHARE)
        return _reaching_out((speed > 0) & ~masks[t], masks[t], None if plain is None else plain[t])

    pairs = np.flatnonzero(masks.any((1, 2))).tolist()
    return float(np.median(in_threads(of_pair, pairs[:: max(1, len(pairs) // MEASURED)])))


def _reaching_out(moving: np.ndarray, mask: np.ndarray, plain: np.ndarray | None) -> float:
    solid = cv2.morphologyEx(moving.astype(np.uint8), cv2.MORPH_OPEN, GRAIN)
    count, label = cv2.connectedComponents(solid)
    beside = np.bincount(label[dilate(mask, TOUCHED + 1)], minlength=count) > 0
    beside[0] = False
    counted = solid.view(bool) & ~dilate(mask, NEAR)
    if plain is not None:
        counted &= ~plain
    return np.count_nonzero(beside.take(label[counted])) / np.count_nonzero(mask)
