"""`estimate_lighting`: the sun that comes out over half of the picture, a lamp that is switched on, a sweeping beam.

Closing the seams adds to colours, and only near a border; under such light, an object would stay as a flat, pale shape.
So the change of the light is measured between neighbouring frames, and summed along the motion of the camera.

It needs clear evidence: without any, real clips neither gained nor lost in the mean, but a cartoon lost 4 dB.
"""

from collections.abc import Sequence
from functools import cache

import cv2
import numpy as np

from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.exposure_change import Motion, Thumbnail
from vidinpaint.propagation.lighting.change import change_of_light, comparable, light_differs
from vidinpaint.propagation.lighting.gains import Lighting

APART, EVERY = 8, 16  # frames between which evidence is looked for, and from one such pair to the next
LARGEST = 1.5  # logarithm of a change in all
CELL = 3  # small pixels along the side of each gain that is kept


def estimate_lighting(small: Sequence[Thumbnail], levelled: np.ndarray, motion: Motion) -> Lighting | None:
    """What gives all frames the light of the one in their middle; None unless the light clearly changes.

    small     T thumbnails of consecutive frames
    levelled  float32 (T, h, w, 3): their pixels in one exposure
    """

    @cache
    def frame(t: int) -> Thumbnail:
        return comparable(small[t], levelled[t])

    if not any(in_threads(lambda pair: light_differs(frame(pair[0]), frame(pair[1]), motion), _searched(small))):
        return None
    middle, light = len(small) // 2, np.zeros_like(levelled)
    steps = [*((t + 1, t) for t in reversed(range(middle))), *((t, t + 1) for t in range(middle, len(small) - 1))]
    changes = in_threads(lambda step: change_of_light(frame(step[0]), frame(step[1]), motion), steps)
    for (known, t), change in zip(steps, changes):
        light[t] = np.clip(warped(light[known], change.motion) + change.field, -LARGEST, LARGEST)
    gains = np.exp(-light)
    gains /= max(1.0, float((gains * levelled).max()))  # inpainted colours are cut off at 1
    size = [-(-side // CELL) for side in levelled.shape[2:0:-1]]
    return Lighting(np.stack([cv2.resize(one, size, interpolation=cv2.INTER_AREA) for one in gains]))


def _searched(small: Sequence[Thumbnail]) -> list[tuple[int, int]]:
    """Pairs of frames at even steps; both ends, for slow changes; and the neighbours that differ most, for a flash."""
    last = len(small) - 1
    if not last:
        return []
    sudden = int(np.abs(np.diff([one.moments for one in small], axis=0)).max((1, 2)).argmax())
    return [*((t, min(t + APART, last)) for t in range(0, last, EVERY)), (0, last), (sudden, sudden + 1)]
