"""How the exposure changed between two frames: gain and offset of each channel, from what both show.

The frames are downscaled, aligned by flow and averaged over blocks, which reduces grain, remaining motion, and the blur
of moving cameras (which lowers contrast as an exposure would). A line is fitted to the pairs of colours; its slope is
the ratio of their spreads, since a plain regression is too flat where both values have noise. Things that changed on
their own are outliers (iteratively reweighted, Geman and McClure's weights).
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cached_property

import cv2
import numpy as np

from vidinpaint.numerics.kernels import kernel, squared, vector_inner, vector_kernel
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.median import median, robust_deviation
from vidinpaint.numerics.resampling import warped

Motion = Callable[[np.ndarray, np.ndarray], np.ndarray]
"""Flow float32 (h, w, 2) from one grey picture uint8 (h, w) to another."""

SHRINK, MAX_SIDE = 4, 128  # downscaling factor at least, and longest side in pixels
KNOWN = 0.75  # known share of a small pixel above which it is known
BLOCK = 9  # small pixels per side of a block
STRIDE = 3  # small pixels between blocks
MAX_LEVEL = 0.98  # brighter pixels may be clipped and are left out
FLAT = 2 / 255  # spread of colours below which a gain cannot be measured: the change is an offset
MIN_PAIRS = 20  # pairs of colours that a measurement needs
MIN_SEEN = 0.1  # share of the known pixels that the pairs must cover
INLIER, MIN_INLIERS = 4 / 255, 0.5  # residual of an inlier, and share of the pairs that must be inliers
ROUGH_EVIDENCE, ROUGH_WEIGHT = 3.0, 0.3
"""Of a change with fewer inliers. A large one is seldom even; left out, it would stay as a step in all later frames."""
SAME, STILL = 1 / 255, 0.9  # no flow is estimated if, without it, more than this share has a residual below SAME
MAX_GAIN = 4.0  # a change with a gain above it, or below its inverse, is not valid
BLANK = 2 / 255  # spread of colours below which a picture is blank
MIN_SPREAD = 0.2 / 255  # added to both spreads in a ratio
BLANK_WEIGHT = 0.03  # any change fits a blank picture
EXACT = 0.3 / 255  # below this a difference is rounding
MIN_NOISE = 0.5 / 255  # least noise that pairs of colours are assumed to have
ROUNDS = 8  # of reweighting


@dataclass(frozen=True)
class Thumbnail:
    """A small frame.

    pixels  float32 (h, w, 3), interpolated smoothly under the masks
    known   bool (h, w)
    grey    uint8 (h, w), of even contrast
    """

    pixels: np.ndarray
    known: np.ndarray
    grey: np.ndarray

    @classmethod
    def of(cls, pixels: np.ndarray, share: np.ndarray) -> "Thumbnail":
        """From means over known pixels float32 (h, w, 3), and the known share of each small pixel, float32 (h, w)."""
        known = share > KNOWN
        if not known.all():
            pixels = push_pull(pixels, known)
        return cls(pixels, known, _even(pixels))

    @cached_property
    def moments(self) -> np.ndarray:
        """float64 (2, 3): mean and standard deviation of the known pixels; 0 without any."""
        return np.hstack(cv2.meanStdDev(self.pixels, mask=self.known.view(np.uint8))).T

    @cached_property
    def with_known(self) -> np.ndarray:
        """float32 (h, w, 4): the pixels, and 1 where they are known."""
        return np.dstack([self.pixels, self.known])

    @property
    def blank(self) -> bool:
        """Whether the known pixels show nothing, as in the black between two fades."""
        return bool(self.moments[1].max() < BLANK)


@dataclass(frozen=True)
class Change:
    """A change from one frame to another: pixel -> gain * pixel + offset.

    gain, offset  float64 (3,), per channel, for colours in [0, 1]
    mean          float64 (3,): mean of the colours that it was measured on
    weight        0 to 1, how much it counts among other changes
    evidence      how many times better it explains the second frame than no change does
    """

    gain: np.ndarray
    offset: np.ndarray
    mean: np.ndarray
    weight: float = 1.0
    evidence: float = 1.0

    @classmethod
    def none(cls, weight: float) -> "Change":
        """No change, with this weight."""
        return cls(np.ones(3), np.zeros(3), np.full(3, 0.5), weight)


def thumbnail_size(height: int, width: int) -> tuple[int, int]:
    """Width and height in pixels of the thumbnails of frames of height x width pixels."""
    shrink = max(SHRINK, -(-max(height, width) // MAX_SIDE))
    return max(1, width // shrink), max(1, height // shrink)


def change_between(first: Thumbnail, second: Thumbnail, motion: Motion) -> Change | None:
    """The change from `first` to `second`; None if they do not show enough in common."""
    if first.blank or second.blank:
        return _change_of_blank(first, second)
    still = np.zeros((*first.known.shape, 2), np.float32)
    change, residual = _measured(first, second, still)
    if not (residual < SAME).mean() > STILL:
        change, residual = _measured(first, second, motion(first.grey, second.grey))
    if change is None or not 1 / MAX_GAIN < change.gain.min() <= change.gain.max() < MAX_GAIN:
        return None
    if (residual < INLIER).mean() >= MIN_INLIERS:
        return change
    return replace(change, weight=ROUGH_WEIGHT) if change.evidence >= ROUGH_EVIDENCE else None


def _change_of_blank(first: Thumbnail, second: Thumbnail) -> Change | None:
    """The change that gives a picture the mean and the contrast of another, if one of them is blank."""
    if not (first.known.any() and second.known.any()):
        return None
    one, other = (picture.pixels[picture.known].astype(np.float64) for picture in (first, second))
    gain = (other.std(0) + MIN_SPREAD) / (one.std(0) + MIN_SPREAD)
    shift = np.abs(other.mean(0) - one.mean(0)).max()
    return Change(gain, other.mean(0) - gain * one.mean(0), one.mean(0), BLANK_WEIGHT, max(1.0, shift / BLANK))


def _measured(first: Thumbnail, second: Thumbnail, flow: np.ndarray) -> tuple[Change | None, np.ndarray]:
    """The change measured along a flow, and the residual of each pair of colours (N,)."""
    pairs, covered = _pairs(first, second, flow)
    if pairs.shape[1] < MIN_PAIRS or covered < MIN_SEEN:
        return None, np.ones(1)
    difference = pairs[3:] - pairs[:3]
    line, residuals = np.stack([np.ones(3), median(difference.T), np.zeros(3)]), np.empty_like(difference)
    _fit_robustly(pairs, residuals, np.empty(pairs.shape[1]), line)
    unchanged, residual = median(np.abs(difference).max(0)), residuals.max(0)
    return Change(line[0], line[1], line[2], 1.0, float(unchanged / max(median(residual), EXACT))), residual


def _even(pixels: np.ndarray) -> np.ndarray:
    """Grey without its exposure, so that flow sees what moved, not what became brighter."""
    grey = cv2.cvtColor(pixels, cv2.COLOR_RGB2GRAY)
    centred = grey - grey.mean()
    spread = max(float(np.abs(centred).mean()), 0.02)
    return np.asarray(np.clip(128 + 40 / spread * centred, 0, 255).astype(np.uint8))


def _pairs(first: Thumbnail, second: Thumbnail, flow: np.ndarray) -> tuple[np.ndarray, float]:
    """Colours of both float64 (6, N), averaged over blocks, and the share of the known pixels that they cover.

    Both are sampled half way along the flow: sampling lowers contrast, and must lower it equally in both.
    """
    one, other = (
        warped(picture.with_known, flow * np.float32(share), cv2.BORDER_CONSTANT)
        for picture, share in ((first, -0.5), (second, 0.5))
    )
    cells = np.zeros((len(flow) // STRIDE + 1, flow.shape[1] // STRIDE + 1, 7))
    usable = _add_usable(one, other, cells)
    sums = cv2.boxFilter(cells, -1, (BLOCK // STRIDE,) * 2, normalize=False, borderType=cv2.BORDER_CONSTANT)
    enough = sums[sums[..., 6] > BLOCK**2 / 2].T.copy()
    return enough[:6] / enough[6], usable / max(1, np.count_nonzero(first.known))


@kernel
def _add_usable(first, second, cells):  # type: ignore[no-untyped-def]
    """Add both colours and 1 to the nearest cell for each pixel that both know and do not clip; returns how many."""
    count = 0
    for y in range(first.shape[0]):
        for x in range(first.shape[1]):
            a, b, cell = first[y, x], second[y, x], cells[(y + STRIDE // 2) // STRIDE, (x + STRIDE // 2) // STRIDE]
            if min(a[3], b[3]) > 0.99 and max(a[0], a[1], a[2], b[0], b[1], b[2]) < MAX_LEVEL:
                for c in range(3):
                    cell[c] += a[c]
                    cell[c + 3] += b[c]
                cell[6] += 1
                count += 1
    return count


@vector_kernel
def _fit_robustly(pairs, residuals, weight, line):  # type: ignore[no-untyped-def]
    """Improve gain, offset and mean (3, 3) of b = gain a + offset over pairs (6, N), and write the residuals (3, N)."""
    for number in range(ROUNDS + 1):
        if number:
            _fit_line(pairs, weight, line)
        for c in range(3):
            residual, gain, offset = residuals[c], line[0, c], line[1, c]
            for k in range(len(weight)):
                residual[k] = abs(pairs[c + 3, k] - gain * pairs[c, k] - offset)
            scale = 0.5 / robust_deviation(residual, MIN_NOISE)
            for k in range(len(weight)):
                weight[k] = min(weight[k] if c else 1.0, 1 / squared(1 + squared(scale * residual[k])))


@vector_inner
def _fit_line(pairs, weight, line):  # type: ignore[no-untyped-def]
    for c in range(3):
        total, mean, other, square, other_square = 0.0, 0.0, 0.0, 0.0, 0.0
        for k in range(len(weight)):
            share, first, second = weight[k], pairs[c, k], pairs[c + 3, k]
            total, mean, other = total + share, mean + share * first, other + share * second
            square, other_square = square + share * first * first, other_square + share * second * second
        mean, other = mean / total, other / total
        line[0, c] = np.sqrt(
            (squared(FLAT) + other_square / total - squared(other)) / (squared(FLAT) + square / total - squared(mean))
        )
        line[1, c], line[2, c] = other - line[0, c] * mean, mean
