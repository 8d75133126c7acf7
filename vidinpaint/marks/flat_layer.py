"""`as_flat_layer`: a broad mark of one colour and opacity, such as a plate, measured across its edge.

Far from the edge, nothing tells it from the picture, and the network guesses. But pixels on both sides of the edge show
about the same background B, so that those inside are (1 - a) B + a C: a line, whose slope is the ratio of deviations.
"""

import numpy as np

from vidinpaint.marks.matte import Matte
from vidinpaint.marks.prediction import predict
from vidinpaint.marks.sides import both_sides
from vidinpaint.marks.statistics import LUMA
from vidinpaint.numerics.morphology import dilate, erode

BROAD = 14  # pixels from the edge, of the innermost ones at least
LEAST_CORRELATION = 0.5  # between the two sides
OTHER_COLOUR, MOST_OTHER = 0.4, 0.03  # difference in luma, and the share of such pixels: letters on a plate, or a rim
IMPOSSIBLE = 0.1  # beyond black or white: such pixels are small letters, too
DEVIATION, EDGE_DEVIATION = np.float32(0.01), np.float32(0.04)


def as_flat_layer(matte: Matte, frames: np.ndarray, blur: int) -> Matte | None:
    """The same mark with one colour and opacity; None if it is narrow, or has more.

    frames  float32 (T, h, w, 3), RGB in [0, 1]
    blur    pixels by which the edges of the matte may be off
    """
    if not matte.marked.any():
        return None
    shape = matte.alpha > 0.4 * np.median(matte.alpha[matte.marked])
    if dilate(~shape, BROAD).all():
        return None
    inside, outside = erode(shape, blur // 2 + 1), ~dilate(shape, blur // 2 + 1)
    grey = matte.colour @ LUMA
    other = inside & (np.abs(grey - np.median(grey[inside])) > OTHER_COLOUR)
    line = _line(frames, inside, outside, blur + 2)
    if line is None or other[inside].mean() > MOST_OTHER:
        return None
    (opacity, colour), mean, edge = line, frames.mean(0), ~inside & ~outside
    unblended = np.where(inside[..., None], (mean - opacity * colour) / (1 - opacity), mean)
    unknown = edge | dilate(other | (np.abs(unblended @ LUMA - 0.5) > 0.5 + IMPOSSIBLE), blur + 1) & inside
    background = predict(np.clip(unblended, 0, 1)[None], unknown)[0]
    contrast = colour - background
    measured = np.clip(((mean - background) * contrast).sum(-1) / ((contrast**2).sum(-1) + 1e-3), 0, opacity)
    alpha, deviation = np.where(edge, measured, opacity * inside), np.where(unknown, EDGE_DEVIATION, DEVIATION)
    return Matte((~outside).astype(np.float32), alpha, colour + 0 * mean, background, deviation, deviation)


def _line(
    frames: np.ndarray, inside: np.ndarray, outside: np.ndarray, reach: int
) -> tuple[np.float32, np.ndarray] | None:
    """Opacity and colour (3,) by both sides, within some pixels of the edge; None if they differ in more."""
    marked, clean = (side.reshape(-1, 3) for side in both_sides(frames, inside, outside, reach))
    if not marked.size:
        return None
    for _ in range(3):  # without the places where the picture has an edge, too
        one, other = marked - marked.mean(0), clean - clean.mean(0)
        slope = one.std() / (other.std() + 1e-6)
        errors = np.abs(one - slope * other).max(1)
        marked, clean = (side[errors <= 2.5 * np.median(errors)] for side in (marked, clean))
    if not 0.1 < slope < 0.95 or np.mean(one * other) < LEAST_CORRELATION * one.std() * other.std():
        return None
    return 1 - slope, (marked.mean(0) - slope * clean.mean(0)) / (1 - slope)
