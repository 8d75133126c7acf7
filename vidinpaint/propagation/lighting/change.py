"""`LightChange`: by which smooth factor the light differs between two frames, and whether it is light at all.

Light multiplies: it changes the bright side of an edge more than the dark one. Haze, a dissolve and a flare add to both
alike, and what has moved fits neither. Source: Negahdaripour 1998, Revised definition of optical flow: integration of
radiometric and geometric cues for dynamic scene analysis, the multiplier field.
"""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean
from vidinpaint.numerics.median import median
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.smooth_fit import smooth_fit
from vidinpaint.propagation.exposure_change import MAX_LEVEL, MIN_SEEN, Motion, Thumbnail

BLACK = np.float32(0.01)  # added to colours before they are divided
NOISE, MISALIGNED = 0.004, 0.15  # errors of a ratio: of its colours, and as a share of the contrast of an edge
STIFF, SUPPLE = (18.0, 10.0, 5.6), 3.2  # small pixels, see `smooth_fit`; stiff at first, or it would follow things
VISIBLE, MIN_LIT = 0.02, 0.1  # logarithm of a change; share of the picture that must show one
MIN_EVIDENCE, MIN_OVER_ADDED = 2.5, 1.15
"""How many times better a factor explains the edges than no change does, and than a smooth offset. Of 29 real clips,
two exceeded the first, and two others the second."""
MAX_MISFIT = 1.0  # relative to the contrast of the edges; with more, something else is seen, darker or brighter
WIDE, CONTRAST = 6, 30  # for the flow: small pixels over which light is taken out; grey levels of the usual detail
BESIDE = np.ones((3, 3), np.uint8)


class LightChange(NamedTuple):
    """From one frame to another, at the pixels of the second one's thumbnail.

    field   float32 (h, w, 3): the logarithm of the factor
    motion  float32 (h, w, 2): smooth flow to the first frame
    """

    field: np.ndarray
    motion: np.ndarray


class _Pair(NamedTuple):
    """Two thumbnails, compared half way along the flow float32 (h, w, 2) from the second to the first.

    ratio, colour  float32 (h, w, 3): the logarithm of the second to the first; their mean
    seen           bool (h, w); contrast: float32 (h, w), a logarithm; error: the same, that is expected of the ratio
    """

    flow: np.ndarray
    ratio: np.ndarray
    colour: np.ndarray
    seen: np.ndarray
    contrast: np.ndarray
    error: np.ndarray

    def misfit(self, field: np.ndarray) -> np.ndarray:
        return channel_max(np.abs(self.ratio - field))


def comparable(thumbnail: Thumbnail, levelled: np.ndarray) -> Thumbnail:
    """It with other pixels float32 (h, w, 3), unknown where it was clipped; its grey is the same in any light."""
    grey = np.log(np.maximum(channel_mean(levelled), 0) + 5 * BLACK)
    detail = grey - cv2.GaussianBlur(grey, (0, 0), WIDE)
    codes = np.clip(128 + CONTRAST * detail / max(np.abs(detail).mean(), VISIBLE), 0, 255).astype(np.uint8)
    return Thumbnail(levelled, thumbnail.known & (channel_max(thumbnail.pixels) < MAX_LEVEL), codes)


def change_of_light(first: Thumbnail, second: Thumbnail, motion: Motion) -> LightChange:
    """That between two `comparable` thumbnails; none if they show too little in common."""
    pair = _pair(first, second, motion)
    if pair is None:
        return LightChange(np.zeros_like(first.pixels), np.zeros_like(first.pixels[..., :2]))
    field = smooth_fit(pair.ratio, _weights(pair), SUPPLE)
    return LightChange(warped(field, pair.flow / 2), smooth_fit(pair.flow, pair.seen * (pair.contrast + BLACK), SUPPLE))


def light_differs(first: Thumbnail, second: Thumbnail, motion: Motion) -> bool:
    """Whether two `comparable` thumbnails clearly show the same in another light."""
    pair = _pair(first, second, motion)
    if pair is None or not _is_much(pair.seen & (channel_max(np.abs(pair.ratio)) > VISIBLE), pair):
        return False
    weights = _weights(pair)
    field = smooth_fit(pair.ratio, weights, SUPPLE)
    lit = pair.seen & (channel_max(np.abs(field)) > VISIBLE)
    if not _is_much(lit, pair):
        return False
    edges = lit & (pair.contrast >= median(pair.contrast[lit]))
    added = smooth_fit(pair.ratio * pair.colour, weights / channel_mean(pair.colour) ** 2, SUPPLE) / pair.colour
    of_factor, of_none, of_added = (median(pair.misfit(each)[edges]) for each in (field, np.zeros_like(field), added))
    are_kept = of_factor < MAX_MISFIT * median(pair.contrast[edges])
    return bool(are_kept and of_none > MIN_EVIDENCE * of_factor and of_added > MIN_OVER_ADDED * of_factor)


def _is_much(region: np.ndarray, pair: _Pair) -> bool:
    return bool(np.count_nonzero(region) > MIN_LIT * np.count_nonzero(pair.seen))


def _pair(first: Thumbnail, second: Thumbnail, motion: Motion) -> _Pair | None:
    flow = motion(second.grey, first.grey)
    one, other = (
        cv2.GaussianBlur(warped(picture.with_known, flow * np.float32(share), cv2.BORDER_CONSTANT), BESIDE.shape, 0)
        for picture, share in ((first, 0.5), (second, -0.5))
    )
    seen = np.minimum(one[..., 3], other[..., 3]) > 0.99
    if seen.mean() < MIN_SEEN:
        return None
    before, after = (np.maximum(cv2.cvtColor(each, cv2.COLOR_RGBA2RGB), 0) + BLACK for each in (one, other))
    colour = (before + after) / 2
    grey = channel_mean(colour)
    contrast = cv2.morphologyEx(np.log(grey), cv2.MORPH_GRADIENT, BESIDE) / 2
    error = np.sqrt(NOISE**2 + (NOISE / grey) ** 2 + (MISALIGNED * contrast) ** 2)
    return _Pair(flow, np.log(after / before), colour, seen, contrast, error)


def _weights(pair: _Pair) -> np.ndarray:
    """float32 (h, w): of the ratios; low where they are uncertain, and where something else has changed than light."""
    weights = certain = pair.seen / pair.error**2
    for length in STIFF:
        misfit = pair.misfit(smooth_fit(pair.ratio, weights, length)) / pair.error
        weights = certain / (1 + (misfit / max(2 * float(median(misfit[pair.seen])), 0.5)) ** 2) ** 2
    return np.asarray(weights)
