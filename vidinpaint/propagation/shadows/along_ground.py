"""`along_ground`: how each pixel differs from the same point of the ground in earlier frames, or in later ones.

The frames that are compared lie 1, 2, 4 ... frames away, so the flow to each is that to the one before, twice. Those
count most in which the object has moved on and is far from the point: there, it is least likely to be in its shadow.
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.lane_warping import is_inside, lanes_from, store_from
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.simd import LANES, gather, where

DISTANCES = 1, 2, 4, 8, 16, 32, 64  # frames
FAR = 24.0  # pixels from the object, and of its way over the ground, from which on a frame counts fully
DRIFT = 0.2  # pixels a frame that are added to that way: an object that stays moves its limbs
COLOUR, WEIGHT, DARKER, BRIGHTER, NEXT, SOON = slice(0, 3), *range(3, 8)
"""Channels: the weighted sums of the differences, and that of the weights; the most by which the brightness is lower
(negative) and higher; its difference to the next frame, and to the fourth."""


def along_ground(pictures: np.ndarray, flow: np.ndarray, centres: np.ndarray) -> np.ndarray:
    """float32 (T, 8, h, w), of the later frames; reverse all arrays for the earlier ones.

    pictures  float32 (T, h, w, 4): logarithms of RGB, and the distance to the object, very negative where it is hidden
    flow      float32 (T - 1, h, w, 2) of the ground, to the next frame
    centres   float32 (T, 2) of the object
    """
    last, flows = len(flow), flow.copy()
    sums = np.zeros((last + 1, 8, *pictures.shape[1:3]), np.float32)
    for distance in DISTANCES:
        for t in range(last - distance // 2):
            other = min(t + distance, last)
            there = warped(pictures[other], flows[t])
            _compare(pictures[t], there, flows[t], centres[other] - centres[t], other - t, sums[t])
            if other < last:
                flows[t] += warped(flows[other], flows[t])
    return sums


@kernel
def _compare(here, there, flow, moved, frames, sums):  # type: ignore[no-untyped-def]
    height, width = here.shape[:2]
    for y in range(height):
        for first in range(0, width, LANES):
            x = lanes_from(first, width)
            own, other = gather(here, (y, 0, 0), x, 4), gather(there, (y, 0, 0), x, 4)
            dx, dy = gather(flow, (y, 0, 0), x, 2)
            shown = (min(own[3], other[3]) > 0) & is_inside(x + dx, y + dy, height, width)
            way = abs(dx - moved[0]) + abs(dy - moved[1]) + DRIFT * frames
            share = min(other[3], FAR) * min(way, FAR) * FAR**-2
            brightness = (own[0] - other[0] + own[1] - other[1] + own[2] - other[2]) / 3
            for c in range(NEXT if frames > 4 else SOON + 1):
                new = old = gather(sums, (c, y, 0), x, 1)[0]
                if c <= WEIGHT:
                    new = old + (share * share if c == WEIGHT else share * share * (own[c] - other[c]))
                elif c <= BRIGHTER:
                    new = min(old, brightness) if c == DARKER else max(old, brightness)
                elif (c == NEXT) == (frames == 1):
                    new = brightness
                store_from(sums[c, y], first, where(shown, new, old))
