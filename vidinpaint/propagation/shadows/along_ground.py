"""`along_ground`: how each pixel differs from the same point of the ground in earlier frames, or in later ones.

The frames that are compared lie 1, 2, 4 ... frames away, so the flow to each is that to the one before, twice. Those
count most in which the object has moved on and is far from the point: there, it is least likely to be in its shadow.
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.resampling import warped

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
    last, flows = len(flow), list(flow)
    sums = np.zeros((last + 1, 8, *pictures.shape[1:3]), np.float32)
    for distance in DISTANCES:
        for t in range(last - distance // 2):
            other = min(t + distance, last)
            there = warped(pictures[other], flows[t])
            _compare(pictures[t], there, flows[t], centres[other] - centres[t], other - t, sums[t])
            if other < last:
                flows[t] = flows[t] + warped(flows[other], flows[t])
    return sums


@kernel
def _compare(here, there, flow, moved, frames, sums):  # type: ignore[no-untyped-def]
    height, width = here.shape[:2]
    for y in range(height):
        for x in range(width):
            dx, dy = flow[y, x, 0], flow[y, x, 1]
            if min(here[y, x, 3], there[y, x, 3]) > 0 and 0 <= x + dx <= width - 1 and 0 <= y + dy <= height - 1:
                way = abs(dx - moved[0]) + abs(dy - moved[1]) + DRIFT * frames
                weight, brightness = (min(there[y, x, 3], FAR) * min(way, FAR) * FAR**-2) ** 2, 0.0
                for c in range(3):
                    difference = here[y, x, c] - there[y, x, c]
                    sums[c, y, x] += weight * difference
                    brightness += difference * (1 / 3)
                sums[WEIGHT, y, x] += weight
                sums[DARKER, y, x] = min(sums[DARKER, y, x], brightness)
                sums[BRIGHTER, y, x] = max(sums[BRIGHTER, y, x], brightness)
                if frames <= 4:
                    sums[NEXT if frames == 1 else SOON, y, x] = brightness
