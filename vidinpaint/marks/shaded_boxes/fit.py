"""`fit_shade`: how a box darkens the picture, by comparing it with what was inpainted in its place.

A shade shows  gain * picture + light.  The inpainted picture is right in most pixels, so a robust line through both
tells the two numbers. Everything else in the box must be told from the picture: letters with their outline, emblems,
the edges of the box, and the stripe in which the boxes of two lines overlap.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.channels import channel_max, channel_mean
from vidinpaint.numerics.morphology import dilate, erode

GAINS = 0.15, 0.8  # a denser box shows mostly noise, a fainter one is not told from its letters
BRIGHTER = 0.08  # than white behind the shade: that is a letter
RIM = 2  # pixels around letters and edges that compression spoils
EVEN = 0.2  # of the shade's depth, in logarithms, by which a pixel under it may differ
OFTEN = 0.45  # share of the frames in which it must not: in the others, what was inpainted may be wrong
LEAST_SHOWN = 0.15  # share of a box that shows the picture; less of it only adds dots
SCALES, SAMPLES = (8, 8, 4, 4, 2, 2, 1, 1), 8000  # of the residuals that count in each round, in `NOISE`; pixels
BLACK = 0.001  # weight of the guess that a shade adds no light; it decides before a plain picture


class Blend(NamedTuple):
    """A box that shows gain * picture + light, in RGB from 0 to 1.

    shown  bool (h, w): the pixels in which it does, and nothing else lies over the picture
    """

    gain: float
    light: float
    shown: np.ndarray

    def undone(self, frame: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """The picture behind a frame float32 (h, w, 3), and bool (h, w): where it is seen, beside any new letters."""
        letters = dilate(channel_max(frame) > self.gain + self.light + BRIGHTER, RIM)
        return np.clip((frame - self.light) / self.gain, 0, 1), self.shown & ~letters


def fit_shade(observed: np.ndarray, inpainted: np.ndarray, mask: np.ndarray) -> Blend | None:
    """None if the box is opaque, coloured, bright or uneven, or if there is none.

    observed, inpainted  float32 (n, h, w, 3) RGB in [0, 1]: some frames with the box, and the same without it
    mask                 bool (h, w), True = the box with its text
    """
    seen, guessed = channel_mean(observed), channel_mean(inpainted)
    gain, least = _usual_ratio(seen.mean(0)[mask], guessed.mean(0)[mask]), LEAST_SHOWN * np.count_nonzero(mask)
    free = erode(mask, RIM) & ~dilate(channel_max(observed).min(0) > gain + BRIGHTER, RIM)
    even = _without(free, ~_is_even(seen, gain * guessed, gain))
    if np.count_nonzero(even) <= least:
        return None
    gain, light = _robust_line(guessed[:, even].ravel(), seen[:, even].ravel())
    residual = observed - np.float32(gain) * inpainted - np.float32(light)
    if not GAINS[0] <= gain <= GAINS[1] or np.abs(np.median(residual[:, even], (0, 1))).max() > NOISE:
        return None
    is_picture = (np.abs(residual).mean((0, 3)) < 2 * NOISE) | (seen.std(0) > NOISE)  # an emblem is neither
    shown = _without(free, ~(is_picture & _is_even(seen, gain * guessed + light, gain)))
    return Blend(gain, light, shown) if np.count_nonzero(shown) > least else None


def _without(free: np.ndarray, other: np.ndarray) -> np.ndarray:
    """bool (h, w): what is free, apart from the other pixels and the shreds between them."""
    return dilate(erode(free & ~dilate(free & other, 1), 1), 1)


def _usual_ratio(seen: np.ndarray, guessed: np.ndarray) -> float:
    """The most frequent one within `GAINS`, of values (N,)."""
    counts, bounds = np.histogram(seen / (guessed + 1e-3), 26, GAINS)
    best = np.convolve(counts, [1, 2, 1], "same").argmax()
    return float(bounds[best : best + 2].mean())


def _is_even(seen: np.ndarray, expected: np.ndarray, gain: float) -> np.ndarray:
    """bool (h, w): where frames (n, h, w) are `OFTEN` as dark as expected, and not under no shade, or under two."""
    ratio = (seen + NOISE) / (np.maximum(expected, 0) + NOISE)
    return np.asarray(np.mean(np.abs(np.log(ratio)) < -EVEN * np.log(gain), axis=0) >= OFTEN)


def _robust_line(x: np.ndarray, y: np.ndarray) -> tuple[float, float]:
    """Slope and offset through points (N,), by reweighted least squares with Cauchy's loss at a falling scale."""
    x, y = (each[:: 1 + len(each) // SAMPLES].astype(np.float64) for each in (x, y))
    design, weights = np.column_stack([x, np.ones_like(x)]), np.ones_like(x)
    for scale in SCALES:
        weighted = design.T * weights / weights.sum()
        line = np.linalg.solve(weighted @ design + np.diag([1e-9, BLACK]), weighted @ y)
        weights = 1 / (1 + ((y - design @ line) / (scale * NOISE)) ** 2)
    return float(line[0]), float(line[1])
