"""Which of several warped sources replaces which part of a mask: whole regions from one source, and seams between
sources where they cost least.

Every source has a cost at every pixel: how badly it continues the known ring around the mask, how far it is from what
most sources show there (a person may pass by in one of them), and how distant in time it is. Costs are averaged over a
neighbourhood, the cheapest source is selected, and isolated pixels join the source selected around them (Hosni et al.
2013, Fast cost-volume filtering; Granados et al. 2012 for the terms). The selected pixels are brought to the ring's
exposure, and a membrane closes their border (Perez et al. 2003, section 2).
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.core.canvas import Source
from vidinpaint.numerics.channels import channel_mean, per_channel, pixels_where
from vidinpaint.numerics.correlation import correlation
from vidinpaint.numerics.laplace import push_pull, smooth_interpolation
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads, stacked
from vidinpaint.reference_frames.other_things import other_things
from vidinpaint.reference_frames.warp_source import WarpedSource

RING = 24  # pixels around the mask in which sources are compared with the target
MAX_ERROR = 0.15  # a pixel's larger difference counts as this much
NEIGHBOURHOOD = (9, 9)  # pixels over which costs are averaged
BASE_COST, COST_PER_CONTRAST = 0.02, 0.25
"""Limit of a source's cost, and its increase per contrast of the ring; above it, synthesising has the smaller error."""
MIN_SHARE, COARSE, MAX_UNEXPLAINED = 0.1, 3.0, 0.5
"""What a source of the same scene has seen fits at any cost: a shifted fence looks better than fog. It must show
this share of the ring and, averaged over so many pixels, differ from it by less than this share of its variation."""
MIN_CORRELATION = 0.8  # of two rings; where they agree less, flattening the source would only hide that
ISOLATION_COST = 0.04  # of a pixel none of whose neighbours has the same source
SMOOTHING_ROUNDS = 4
SEAM_SIGMA = 1.5  # pixels over which one source fades into the next
MAX_CORRECTION = 0.1  # by the membrane
COMPARED = 10_000  # pixels of the ring, at most, that tell the exposure
MAX_ERROR_RATIO = 0.9  # of the error with a changed exposure to that without; a change that gains less is not made


def select_sources(
    target: np.ndarray,
    unknown: np.ndarray,
    sources: Sequence[WarpedSource],
    penalties: Sequence[float],
    plates: Sequence[bool] = (),
    step: int = 1,
) -> tuple[np.ndarray, np.ndarray]:
    """Pixels float32 (h, w, 3), and the index into `sources` of each unknown one int16 (h, w), -1 where none fits.

    target     float32 (h, w, 3) RGB in [0, 1], unknown bool (h, w): the crop, and which of its pixels are unknown
    penalties  a constant cost for each source; 0.02 is small
    plates     whether each is a clean plate, which fits at any cost. Default: none is
    step       see `other_things`, which are not taken. Default: 1
    """
    ring = ~unknown & dilate(unknown, RING, "square")
    matched = in_threads(lambda source: _match_exposure(target, ring, source), sources)
    valid = np.stack([source.valid for source in sources])
    outliers = _distance_to_median(matched, valid)

    def cost_of(number: int) -> np.ndarray:
        pixels, shown = matched[number], valid[number]
        cost = _mean_around(_ring_error(target, ring, pixels, shown) + outliers[number], shown)
        return np.where(other_things(target, ring, pixels, shown, step), np.float32(np.inf), cost)

    costs = stacked(cost_of, range(len(sources)))
    index = _cheapest(costs + np.array(penalties, np.float32)[:, None, None])
    cost = np.take_along_axis(costs, index[None], 0)[0]
    fits = cost <= BASE_COST + COST_PER_CONTRAST * _contrast(target, ring)
    same_scene = in_threads(lambda source: _shows_the_same(target, ring, source), sources)
    for number in np.flatnonzero(same_scene).tolist():
        fits |= (index == number) & np.isfinite(cost) & (sources[number].provenance != Source.SYNTHESISED.value)
    index[~fits] = _any_plate(valid, plates)[~fits]
    pixels = _blend(matched, valid, index)
    found = index >= 0
    offset = target - pixels
    border = ring & found & dilate(unknown, 2, "square")
    if border.any():
        membrane = smooth_interpolation(offset[None], ~border[None])[0]
        pixels = pixels + np.clip(membrane, -MAX_CORRECTION, MAX_CORRECTION)
    return np.clip(pixels, 0, 1).astype(np.float32), np.where(unknown, index, -1).astype(np.int16)


def _shows_the_same(target: np.ndarray, ring: np.ndarray, source: WarpedSource) -> bool:
    """Whether a source explains most of what the ring shows, if not its detail, which parallax or a sway may shift."""
    region = ring & source.valid
    if np.count_nonzero(region) <= MIN_SHARE * np.count_nonzero(ring):
        return False
    own, other = (local_mean(each, region, COARSE)[region] for each in (target, source.pixels))
    own, other = own - own.mean(0), other - other.mean(0)
    return bool(np.abs(own - other).mean() < MAX_UNEXPLAINED * np.abs(own).mean())


def _any_plate(valid: np.ndarray, plates: Sequence[bool]) -> np.ndarray:
    """int16 (h, w): the index of a clean plate that shows the pixel, -1 where there is none."""
    index = np.full(valid.shape[1:], -1, np.int16)
    for number, is_plate in enumerate(plates):
        if is_plate:
            index[valid[number]] = number
    return index


def _match_exposure(target: np.ndarray, ring: np.ndarray, source: WarpedSource) -> np.ndarray:
    """The source's pixels with the gain and offset, per channel, that bring its ring to the target's."""
    region = ring & source.valid
    if region.sum() < 50:
        return source.pixels
    compared = np.flatnonzero(region)[:: -(-int(region.sum()) // COMPARED)]
    shown, wanted = (each.reshape(-1, 3).take(compared, 0) for each in (source.pixels, target))
    is_alike = correlation(shown - shown.mean(0), wanted - wanted.mean(0)) > MIN_CORRELATION
    lines = [_robust_line(x, y) if is_alike else (1.0, float(median(y - x))) for x, y in zip(shown.T, wanted.T)]
    gain, offset = np.array(lines, np.float32).T
    before, after = (median(np.abs(wanted - each).ravel()) for each in (shown, gain * shown + offset))
    if after >= MAX_ERROR_RATIO * before:  # for all channels or none: one alone would tint what is under the mask
        return source.pixels
    return cv2.transform(source.pixels, np.column_stack([np.diag(gain), offset]))


def _robust_line(x: np.ndarray, y: np.ndarray) -> tuple[float, float]:
    """Gain (0.5 to 2) and offset of y against x: from their spread first, then without the worse half of the pixels."""
    gain = _gain(float(np.ptp(np.quantile(x, (0.2, 0.8)))), float(np.ptp(np.quantile(y, (0.2, 0.8)))))
    offset = float(median(y - gain * x))
    for _ in range(3):
        residual = np.abs(y - gain * x - offset)
        inliers = residual <= median(residual)
        covariance = np.cov(x[inliers], y[inliers])
        gain = _gain(float(covariance[0, 0]), float(covariance[0, 1]))
        offset = float(np.mean(y[inliers]) - gain * np.mean(x[inliers]))
    return gain, offset


def _gain(source: float, target: float) -> float:
    """The quotient, 0.5 to 2, where there is enough contrast to measure it, otherwise 1."""
    return float(np.clip(target / source, 0.5, 2.0)) if source > 1e-3 else 1.0


def _ring_error(target: np.ndarray, ring: np.ndarray, pixels: np.ndarray, valid: np.ndarray) -> np.ndarray:
    """float32 (h, w): the difference on the ring, interpolated smoothly into the mask."""
    region = ring & valid
    if not region.any():
        return np.full(ring.shape, np.float32(MAX_ERROR))
    error = np.minimum(channel_mean(np.abs(target - pixels)), np.float32(MAX_ERROR))
    return push_pull(error[..., None].astype(np.float32), region)[..., 0]


def _distance_to_median(matched: Sequence[np.ndarray], valid: np.ndarray) -> np.ndarray:
    """float32 (K, h, w): how far each source is from the median of all; 0 where fewer than three show the pixel."""
    result = np.zeros(valid.shape, np.float32)
    if len(matched) < 3:
        return result
    grey = np.stack([channel_mean(pixels) for pixels in matched])
    count, ordered = valid.sum(0), np.sort(np.where(valid, grey, np.float32(np.inf)), 0)
    low, high = np.take_along_axis(ordered, np.stack([np.maximum(count - 1, 0), count]) // 2, 0)
    return np.where(valid & (count >= 3), np.minimum(np.abs(grey - (low + high) / 2), MAX_ERROR), result)


def _mean_around(cost: np.ndarray, valid: np.ndarray) -> np.ndarray:
    """The mean over the valid pixels in the neighbourhood; infinite where the source shows nothing."""
    weight = cv2.blur(valid.astype(np.float32), NEIGHBOURHOOD)
    total = cv2.blur(np.where(valid, cost, 0).astype(np.float32), NEIGHBOURHOOD)
    return np.where(valid, total / np.maximum(weight, 1e-6), np.float32(np.inf))


def _cheapest(costs: np.ndarray) -> np.ndarray:
    """int16 (h, w): the index of the cheapest source, where a source that is rare in the neighbourhood costs more."""
    index = costs.argmin(0)
    for _ in range(SMOOTHING_ROUNDS if len(costs) > 1 else 0):
        rarity = np.stack([1 - cv2.blur((index == k).astype(np.float32), NEIGHBOURHOOD) for k in range(len(costs))])
        index = (costs + ISOLATION_COST * rarity).argmin(0)
    return np.asarray(index, np.int16)


def _contrast(target: np.ndarray, ring: np.ndarray) -> np.ndarray:
    """float32 (h, w): the ring's deviation from its local mean, interpolated smoothly into the mask."""
    weight = np.maximum(cv2.blur(ring.astype(np.float32), NEIGHBOURHOOD), 1e-6)
    mean = cv2.blur(pixels_where(ring, target, np.zeros_like(target)), NEIGHBOURHOOD) / per_channel(weight)
    deviation = channel_mean(np.abs(target - mean))[..., None]
    return np.asarray(push_pull(deviation, ring)[..., 0])


def _blend(matched: Sequence[np.ndarray], valid: np.ndarray, index: np.ndarray) -> np.ndarray:
    """float32 (h, w, 3): the selected sources, each fading into the next over a pixel or two."""
    total = np.zeros((*index.shape, 3), np.float32)
    total_weight = np.zeros(index.shape, np.float32)
    for k, pixels in enumerate(matched):
        weight = cv2.GaussianBlur((index == k).astype(np.float32), (0, 0), SEAM_SIGMA) * valid[k]
        total += per_channel(weight) * pixels
        total_weight += weight
    return total / per_channel(np.maximum(total_weight, 1e-6))
