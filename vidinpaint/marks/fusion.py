"""`fuse`: two estimates of the same pixels, averaged with weights by their variances.

The variance of un-blended pixels is known, from the noise of the clip, the opacity and the errors of the template; that
of propagated and synthesised ones is not. But the mean square of the difference of the two, over a small neighbourhood,
holds both, and independent estimates are best averaged with weights 1 / variance.

The fine detail is averaged apart from the rest: un-blended pixels have noise, but hardly err in the mean of a few, and
the others are often a little too dark or too red as a whole. Brightness and colour are averaged apart, too.

Real marks shimmer, turn and ring, so that a template errs by more than it knows. Where the picture around is plain,
inpainting cannot be far off, and the eye sees the faintest trace: there the difference is held against the template.
Where it has texture and the inpainted pixels have none, it is held against these.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel
from vidinpaint.numerics.morphology import bounding_box, distance_outside
from vidinpaint.numerics.threads import frame_by_frame

SIDE = 11  # pixels per side of the neighbourhood: some 300 values with their channels, and still within one texture
COARSE = 5  # pixels per side of the means apart from which the detail is averaged
ALIKE = 2.5  # pixels over which the errors of un-blended pixels are alike
SHOWN = 0.3  # part of their variance that shows in the difference: both estimates lack what compression has taken
FLOOR = (1.5 / 255) ** 2  # variance of the best propagated pixels: the noise of the frame that they come from
AROUND = 21  # pixels per side of the neighbourhood whose texture is measured
MOST = 8.0  # times the variance of that texture: inpainted pixels hardly err by more
SHALLOW, DEEPER = 8, 0.01  # pixels into a mark for which that holds, and the deviation that each further one adds
TRACE = 0.07  # that a template leaves at most: what differs by more is a thing that the mark has hidden whole
LEAST = 0.5  # of the texture that inpainted pixels lack: they err by that at least
PLAIN = np.float32(10 / 255) ** 2  # what compression alone adds to the bound of `MOST`, on a plain surface
_FAR = np.float32(0.01)  # weight of texture that is up to three times as far away
# brightness and two colour differences, at right angles and of length 1
_OPPONENT = np.array([[1, 1, 1] / np.sqrt(3), [1, 0, -1] / np.sqrt(2), [1, -2, 1] / np.sqrt(6)], np.float32)


def fuse(
    pixels: np.ndarray, unblended: np.ndarray, deviation: np.ndarray, where: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """The averaged pixels float32 (T, H, W, 3), and the weight of the un-blended ones float32 (T, H, W) in [0, 1].

    pixels     float32 (T, H, W, 3) RGB: propagated or synthesised
    unblended  float32 (T, H, W, 3) RGB
    deviation  float32 (T, H, W): standard deviation of the un-blended pixels; infinite where they say nothing
    where      bool (T, H, W), True where both are known; other pixels are not changed, and have weight 0

    The weight is that in the mean brightness of a few pixels, which is what the eye sees first.
    """
    result, weight = pixels.copy(), np.zeros(where.shape, np.float32)
    both = where & np.isfinite(deviation)
    box = bounding_box(np.asarray(both.any(0)))
    if box is None:
        return result, weight
    region = (slice(None), *box.expanded(SIDE, SIDE, *where.shape[:0:-1]).slices)
    change, weight[region] = frame_by_frame(_weighted, *(one[region] for one in (pixels, unblended, deviation, both)))
    result[region] -= change
    return result, weight


def _weighted(
    pixels: np.ndarray, unblended: np.ndarray, deviation: np.ndarray, known: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """By how much the inpainted pixels err, and the weight of the un-blended ones; of one frame (1, h, w, ...)."""
    inside = per_channel(known[0].astype(np.float32))
    least, most = _error_bounds(cv2.transform(pixels[0], _OPPONENT), 1 - inside)
    most += per_channel((DEEPER * np.clip(distance_outside(known[0]) - SHALLOW, 0, 1 / DEEPER)) ** 2)
    difference = cv2.transform(pixels[0] - unblended[0], _OPPONENT) * inside
    variance = per_channel(np.where(known[0], deviation[0], np.float32(0)) ** 2)
    few, many = (np.maximum(_sum(inside, side), 1) for side in (COARSE, SIDE))

    def weight_of(difference: np.ndarray, variance: np.ndarray, most: np.ndarray) -> np.ndarray:
        excess = np.maximum(_sum(difference**2 - SHOWN * variance, SIDE) / many, least)
        real = np.maximum(np.clip(most / excess, 0, 1) ** 2, per_channel(1 - (TRACE**2 / channel_mean(excess)) ** 2))
        return np.asarray(inside * real * excess / (excess + variance))

    coarse = _sum(difference, COARSE) * inside / few
    detail = difference - coarse
    weight = weight_of(coarse, variance * np.minimum(1, ALIKE**2 / few), most)
    change = weight * coarse + weight_of(detail, variance, most - PLAIN) * detail
    return cv2.transform(change, _OPPONENT.T)[None], weight[None, ..., 0]


def _error_bounds(picture: np.ndarray, beside: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """The variance of an inpainted picture at least and at most, by its texture where `beside` is 1. All (h, w, 3)."""
    squares = (picture - cv2.blur(picture, (SIDE, SIDE))) ** 2
    count, total = (_sum(one, AROUND) + _FAR * _sum(one, 3 * AROUND) for one in (beside, squares * beside))
    texture = total / np.maximum(count, _FAR)
    lacking = np.maximum(texture - cv2.blur(squares, (SIDE, SIDE)), 0)
    return FLOOR + LEAST * lacking, MOST * texture


def _sum(values: np.ndarray, side: int) -> np.ndarray:
    return np.asarray(cv2.boxFilter(values, -1, (side, side), normalize=False, borderType=cv2.BORDER_CONSTANT))
