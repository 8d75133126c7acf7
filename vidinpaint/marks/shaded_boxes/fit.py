"""`fit_shade`: how a box darkens the picture, by comparing it with what was inpainted in its place.

A shade shows  gain * picture + light.  The inpainted picture is right in most pixels, so a robust line through both
tells the two numbers. Everything else in the box must be told from the picture: letters with their outline, emblems,
the edges of the box, and the stripe in which the boxes of two lines overlap. Single pixels tell that where the
inpainted picture is right, and the shape of the box (`Extent`) where it is not.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.marks.shaded_boxes.extent import Extent
from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.channels import channel_max, channel_mean
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import dilate, erode

GAINS = 0.15, 0.8  # a denser box shows mostly noise, a fainter one is not told from its letters
BRIGHTER = 0.08  # than white behind the shade: that is a letter
RIM = 2  # pixels around letters and edges that compression spoils
EVEN = 0.2  # of the shade's depth, in logarithms, by which a pixel under it may differ
OFTEN = 0.45  # share of the frames in which it must not: in the others, what was inpainted may be wrong
LEAST_SHOWN = 0.15  # share of a box that shows the picture; less of it only adds dots
REGION, MOST = 0.12, 0.5  # sigma in heights of the box, and the share of it that is wrong where inpainting has failed
TINT = 4 * NOISE  # of a box that is not coloured; in a coloured scene, a gain that is slightly wrong looks so, too
SCALES, SAMPLES = (8, 8, 4, 4, 2, 2, 1, 1), 8000  # of the residuals that count in each round, in `NOISE`; pixels
BLACK = 0.001  # weight of the guess that a shade adds no light; it decides before a plain picture


class Blend(NamedTuple):
    """A box that shows gain * picture + light, in RGB from 0 to 1.

    light  float32 (3,)
    shown  bool (h, w): the pixels in which it does, and nothing else lies over the picture
    """

    gain: float
    light: np.ndarray
    shown: np.ndarray

    def undone(self, frame: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """The picture behind a frame float32 (h, w, 3), and bool (h, w): where it is seen, beside any new letters."""
        letters = dilate(channel_max(frame - self.light) > self.gain + BRIGHTER, RIM)
        return np.clip((frame - self.light) / self.gain, 0, 1), self.shown & ~letters


def fit_shade(observed: np.ndarray, inpainted: np.ndarray, mask: np.ndarray, others: np.ndarray) -> Blend | None:
    """None if the box is opaque, coloured, bright or uneven, or if there is none.

    observed, inpainted  float32 (n, h, w, 3) RGB in [0, 1]: some frames with the box, and the same without it
    mask                 bool (h, w), True = the box with its text; there should be some pixels around it
    others               bool (h, w): the masks of the lines that are shown with it
    """
    seen, guessed = channel_mean(observed), channel_mean(inpainted)
    gain, least = _usual_ratio(seen.mean(0)[mask], guessed.mean(0)[mask]), LEAST_SHOWN * np.count_nonzero(mask)
    bright = channel_max(observed).min(0) > gain + BRIGHTER
    free = erode(mask, 1) & ~dilate(bright, RIM)
    extent, verified = Extent(mask, others, bright, free), free & _is_even(seen, gain * guessed, gain)
    inside = extent.inside(verified, seen.mean(0), gain * guessed.mean(0), gain)
    even = _without(free, ~verified)
    even = even if np.count_nonzero(even) > least else even | inside
    if np.count_nonzero(even) <= least:
        return None
    gain, light = _robust_line(guessed[:, even].ravel(), seen[:, even].ravel())
    residual = observed - np.float32(gain) * inpainted - np.float32(light)
    tint = np.median(residual[:, even], (0, 1))
    if not GAINS[0] <= gain <= GAINS[1] or np.abs(tint).max() > TINT:
        return None
    residual -= tint
    is_picture = (np.abs(residual).mean((0, 3)) < 2 * NOISE) | (seen.std(0) > NOISE)  # an emblem is neither
    shown = _without(free, ~(is_picture & _is_even(seen, gain * guessed + light, gain)))
    inside &= verified | ~(_is_even(seen, guessed, gain) | _is_even(seen, gain**2 * guessed, gain))  # no shade, or two
    shown |= _wrongly_inpainted(inside, shown, mask) & _without_shreds(inside & (is_picture | extent.text_columns))
    return Blend(gain, light + tint, shown) if np.count_nonzero(shown) > least else None


def _wrongly_inpainted(inside: np.ndarray, shown: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """bool (h, w): where most of the inside is not as expected. A streak or a speck is rather an edge or an outline."""
    return np.asarray(local_mean((~shown).astype(np.float32), inside, REGION * mask.any(1).sum()) > MOST)


def _without(free: np.ndarray, other: np.ndarray) -> np.ndarray:
    """bool (h, w): what is free, apart from the other pixels and the shreds between them."""
    return _without_shreds(free & ~dilate(free & other, 1))


def _without_shreds(pixels: np.ndarray) -> np.ndarray:
    return dilate(erode(pixels, 1), 1)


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
