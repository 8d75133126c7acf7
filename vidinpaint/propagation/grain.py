"""Grain: inpainted pixels get the noise over time that the clip has around them, where they have too little.

A pixel that is always taken from the same frame, or was synthesised once, has no noise over time. The noise of a place
is measured by the local variance of the difference of neighbouring frames, without motion compensation: inpainted
pixels that move have much variance and get nothing. The calmer quarter of all resting places around the masks gives
the clip's noise; where the camera moves there are none, and nothing is added. The added noise has the same covariance
of channels and correlation of neighbouring pixels. It is computed from the numbers of frame, row and column, so that
it does not depend on windows, crops or threads. In a canvas of blocks, the luma gets what is finer than these.
"""

from dataclasses import dataclass
from math import isqrt

import cv2
import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_mean, per_channel, pixels_where
from vidinpaint.numerics.edge_shift import EdgeShift
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.resampling import block_means, enlarged
from vidinpaint.numerics.threads import copied, in_threads
from vidinpaint.numerics.white_noise import white_noise
from vidinpaint.propagation.full_size_luma import NO_LUMA, WHITE

PLACE = 15  # pixels per side of a place, the area over which variance is measured
RING = 40  # pixels around the masks where noise is measured
CALM = 0.25  # quantile of places that gives the noise
MAX_RATIO = 1.5  # to that quantile: correlations are measured in places with less variance than this
PAIRS = 8  # pairs of frames on which noise is measured, at most
MIN_PLACES = 64  # with fewer, noise is not measured
MAX_MOTION = 0.2  # mean pixels per frame of a resting place
MIN_RESTING = 0.1  # of the pixels around: fewer are errors of the flow, and their motion would be taken for noise
MIN_NOISE = 0.4 / 255  # standard deviation; less is rounding, and is ignored


@dataclass(frozen=True)
class Noise:
    """A clip's noise: covariance (3, 3) of its channels, correlation (2,) of vertical and horizontal neighbours."""

    covariance: np.ndarray
    correlation: np.ndarray

    @property
    def variance(self) -> float:
        """The mean variance of the channels, colours in [0, 1]."""
        return float(self.covariance.trace() / 3)


def add_grain(
    canvas: Canvas, first: int, place: tuple[int, int], strength: float, seed: int, flow: FlowPair | None = None
) -> Canvas:
    """The canvas with noise added to inpainted pixels that have too little; the same canvas if none has.

    first     absolute number of its first frame; place: absolute row and column of its first pixel
    strength  factor of the missing standard deviation; 0 adds nothing
    seed      of the noise
    flow      motion of the picture; None: all of it is taken to rest
    """
    inpainted = canvas.inpainted
    lacks_noise = inpainted & ~canvas.is_from(Source.UNBLENDED)  # un-blended pixels keep some of their own
    if strength == 0 or not lacks_noise.any():
        return canvas
    noise = measure_noise(canvas.pixels, inpainted, flow)
    if noise is None:
        return canvas
    inpainted = lacks_noise
    rows, columns = _bounds(inpainted.any(0))
    region = (slice(None), rows, columns)
    missing = _missing(canvas.pixels[region], inpainted[region], noise)
    if not missing.any():
        return canvas
    corner = (place[0] + rows.start, place[1] + columns.start)
    root = strength * _root(noise)
    pixels, fine = copied(canvas.pixels), strength * _fine_noise(canvas)
    luma = copied(canvas.luma) if fine and canvas.luma is not None else canvas.luma

    def add(t: int) -> None:  # frame by frame: crops are large
        if box := bounding_box(missing[t] > 0):
            deviation, view = missing[t][box.slices], pixels[t][rows, columns][box.slices]
            own = corner[0] + box.y, corner[1] + box.x
            added = cv2.transform(_field(first + t, own, (1, *deviation.shape), noise.correlation, seed)[0], root)
            view[:] = pixels_where(deviation > 0, np.clip(view + per_channel(deviation) * added, 0, 1), view)
            if fine and luma is not None:
                white = white_noise(first + t, own, (1, *deviation.shape, canvas.block**2), seed + 1)[0]
                _add_within_blocks(luma[t], box.moved(columns.start, rows.start), fine * deviation[..., None] * white)

    in_threads(add, range(len(missing)))
    return Canvas(pixels, canvas.source, luma=luma)


def _fine_noise(canvas: Canvas) -> float:
    """Standard deviation, in codes of the canvas's luma, of the noise within its blocks; 0 if there is hardly any."""
    luma, block = canvas.luma, canvas.block
    if luma is None:
        return 0.0

    def variances(pair: int) -> np.ndarray:
        hidden = np.logical_or.reduce(canvas.source[pair : pair + 2].astype(bool))
        change = luma[pair + 1].astype(np.float32) - luma[pair]
        squares = block_means(np.square(change - enlarged(block_means(change, block), block)), block)
        ring = dilate(hidden, RING, "square") & ~dilate(hidden, PLACE // 2 + 2, "square")
        return np.asarray(cv2.blur(squares, (PLACE, PLACE))[ring])

    places = np.concatenate(in_threads(variances, _pairs(len(luma))))
    variance = float(np.quantile(places, CALM)) / 2 if len(places) >= MIN_PLACES else 0.0
    return float(np.sqrt(variance / (1 - block**-2))) if variance > (MIN_NOISE * WHITE) ** 2 else 0.0


def _add_within_blocks(luma: np.ndarray, box: Box, noise: np.ndarray) -> None:
    """Add noise (h, w, block * block) to the known luma of a box of blocks; their means have had theirs, and stay."""
    block = isqrt(noise.shape[2])
    blocks = luma.reshape(len(luma) // block, block, -1, block).swapaxes(1, 2)[box.slices]
    added = (noise - noise.mean(2, keepdims=True)).reshape(blocks.shape)
    blocks[:] = np.where(blocks == NO_LUMA, NO_LUMA, np.maximum(np.rint(blocks + added), 0))


def _pairs(frames: int) -> list[int]:
    """The first frames of the pairs on which noise is measured."""
    return sorted({int(pair) for pair in np.linspace(0, frames - 2, min(PAIRS, frames - 1))})


def measure_noise(pixels: np.ndarray, inpainted: np.ndarray, flow: FlowPair | None = None) -> Noise | None:
    """The noise over time around the inpainted pixels; None if it is too weak or cannot be measured.

    pixels float32 (T, H, W, 3) in [0, 1], inpainted bool (T, H, W); flow as in `add_grain`
    """
    if len(pixels) < 2 or not inpainted.any():
        return None
    pairs = _pairs(len(pixels))
    measured = [one for one in in_threads(lambda pair: _around(pixels, inpainted, flow, pair), pairs) if one]
    places = [variance[ring] for _, ring, variance in measured]
    if not places or sum(map(len, places)) < MIN_PLACES:
        return None
    limit = float(np.quantile(np.concatenate(places), CALM))
    if limit / 2 < MIN_NOISE**2:
        return None
    sums = in_threads(lambda one: _products(one[0], one[1] & (one[2] <= MAX_RATIO * limit)), measured)
    count, products, down, across = (np.sum(each, 0) for each in zip(*sums))
    if not products.any():  # all calm places change evenly: that is no noise
        return None
    shape = products / count
    covariance = shape * (limit / max(shape.trace() / 3, 1e-12)) / 2  # two frames' noise is in a difference
    return Noise(covariance, np.array([sums[0] / max(sums[1], 1e-12) for sums in (down, across)]))


def _products(difference: np.ndarray, calm: np.ndarray) -> tuple[int, np.ndarray, np.ndarray, np.ndarray]:
    """The calm pixels, and sums over their noise: products of channels; of neighbours and squares, down and across."""
    residual = np.pad(difference - _mean(difference, calm), ((0, 1), (0, 1), (0, 0))).reshape(-1, 3)
    counted = np.pad(calm, (0, 1))
    places = np.flatnonzero(counted)

    def with_neighbour(step: int) -> np.ndarray:
        both = places[counted.take(places + step)]
        one, other = (residual.take(each, 0).astype(np.float64) for each in (both, both + step))
        return np.array([(one * other).sum(), (one**2 + other**2).sum() / 2])

    own = residual.take(places, 0).astype(np.float64)
    return len(own), np.einsum("kc,kd->cd", own, own), with_neighbour(counted.shape[1]), with_neighbour(1)


def _around(
    pixels: np.ndarray, inpainted: np.ndarray, flow: FlowPair | None, pair: int
) -> tuple[np.ndarray, np.ndarray, np.ndarray] | None:
    """The difference of two frames, the resting places around the masks, and their variance; None without any."""
    hidden = inpainted[pair] | inpainted[pair + 1]
    ring = dilate(hidden, RING, "square") & ~hidden
    if flow is not None and not flow.static[pair]:
        resting = ring & _resting(flow, pair, ring.shape)
        ring = resting & (np.count_nonzero(resting) >= MIN_RESTING * np.count_nonzero(ring))
    if not ring.any():
        return None
    region = _bounds(ring)
    difference = pixels[pair + 1][region] - pixels[pair][region]
    variance = _variance(difference, ring[region]) - _of_motion(pixels[pair : pair + 2, *region], ring[region])
    return difference, ring[region], np.maximum(variance, 0)


def _of_motion(pair: np.ndarray, counts: np.ndarray) -> np.ndarray:
    """float32 (H, W): the variance between two frames that a slow zoom or drift causes in fine texture."""
    first, second = channel_mean(pair) * np.float32(255)
    shift = EdgeShift((first + second) / 2, counts, PLACE)(second - first) / 255
    return np.asarray(np.square(shift) / np.maximum(cv2.blur(counts.astype(np.float32), (PLACE, PLACE)), 1e-3))


def _resting(flow: FlowPair, pair: int, shape: tuple[int, ...]) -> np.ndarray:
    """bool (H, W): places that move less than MAX_MOTION."""
    side = -(-PLACE // flow.step)
    still = np.maximum(*cv2.split(np.abs(cv2.blur(flow.forward[pair], (side, side))))) < MAX_MOTION
    if flow.step > 1:
        still = np.repeat(np.repeat(still, flow.step, 0), flow.step, 1)[: shape[0], : shape[1]]
    return np.asarray(still)


def _missing(pixels: np.ndarray, inpainted: np.ndarray, noise: Noise) -> np.ndarray:
    """float32 (T, H, W): standard deviation to add, as a fraction of the noise's; 0 where hardly any is missing."""
    both = inpainted[:-1] & inpainted[1:]
    variances, missing = np.zeros(both.shape, np.float32), np.zeros(inpainted.shape, np.float32)

    def of_pair(t: int) -> None:
        box = _bounds(both[t])
        variances[t][box] = both[t][box] * _variance(pixels[t + 1][box] - pixels[t][box], both[t][box])

    def of_frame(t: int) -> None:
        box = _bounds(inpainted[t])
        pairs = (slice(max(0, t - 1), t + 1), *box)
        own = variances[pairs].sum(0) / np.maximum(both[pairs].sum(0, np.float32), 1) / 2
        share = np.clip(1 - own / np.float32(noise.variance), 0, 1)
        missing[t][box] = np.sqrt(share) * (inpainted[t][box] & (share * noise.variance >= MIN_NOISE**2))

    in_threads(of_pair, np.flatnonzero(both.any((1, 2))).tolist())
    in_threads(of_frame, range(len(inpainted)))
    return missing


def _mean(values: np.ndarray, counts: np.ndarray) -> np.ndarray:
    """Means (H, W, 3) over places, of the values with `counts` True."""
    weight = counts.astype(np.float32)
    total = cv2.blur(values * per_channel(weight), (PLACE, PLACE), borderType=cv2.BORDER_CONSTANT)
    share = cv2.blur(weight, (PLACE, PLACE), borderType=cv2.BORDER_CONSTANT)
    return np.asarray(total / per_channel(np.maximum(share, np.float32(1e-6))))


def _variance(difference: np.ndarray, counts: np.ndarray) -> np.ndarray:
    """float32 (H, W): variance of a difference (H, W, 3) over places, the mean of the channels."""
    spread = _mean(difference * difference, counts) - _mean(difference, counts) ** 2
    return np.asarray(np.maximum(channel_mean(spread), np.float32(0)))


def _bounds(mask: np.ndarray) -> tuple[slice, slice]:
    """Rows and columns of the bounding box of mask bool (H, W)."""
    x, y, width, height = cv2.boundingRect(mask.astype(np.uint8))
    return slice(y, y + height), slice(x, x + width)


def _root(noise: Noise) -> np.ndarray:
    """float64 (3, 3): matrix that gives independent channels the covariance of the noise."""
    values, vectors = np.linalg.eigh(noise.covariance)
    return np.asarray(vectors * np.sqrt(np.maximum(values, 0)))


def _tap(correlation: float) -> float:
    """k of the kernel (k, 1, k) that gives white noise this correlation of neighbours: 2k / (1 + 2k^2)."""
    target = min(max(correlation, 0.0), 0.7)
    return (1 - np.sqrt(1 - 2 * target**2)) / (2 * target) if target > 1e-3 else 0.0


def _field(
    first: int, corner: tuple[int, int], shape: tuple[int, ...], correlation: np.ndarray, seed: int
) -> np.ndarray:
    """float32 (T, H, W, 3): noise of variance 1, channels independent, neighbours correlated."""
    T, H, W = shape
    down, across = _tap(correlation[0]), _tap(correlation[1])
    white = white_noise(first, (corner[0] - 1, corner[1] - 1), (T, H + 2, W + 2, 3), seed)
    rows = white[:, :, 1:-1] + across * (white[:, :, :-2] + white[:, :, 2:])
    total = down * rows[:, :-2] + rows[:, 1:-1] + down * rows[:, 2:]
    return np.asarray(total / np.sqrt((1 + 2 * down**2) * (1 + 2 * across**2)), np.float32)
