"""`tiled`: a mark that is repeated all over the frame, as on previews of stock footage.

The network for mattes sees some of its copies well, and others, before clutter or a bright sky, hardly at all. The
shifts that lay copies on one another are the peaks of the autocorrelation of what it sees; averaged over these, each
copy is as clear as most are, and what belongs to the scene is gone.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import parts_at

NEAREST = 24  # pixels between two copies, at least
LEAST_PIXELS = 300  # that are certain, in the part of the frame that a shift lays on the rest
ALIKE, AS_BEST = 0.3, 0.5  # correlation of a shift that counts, and the same over the best one
COPIES = 3  # of each pixel in the frame, in the mean, at least
FAR = 0.4  # of the frame, the longest shift at least: the letters of one word are alike, too
SURE, LIKELY = 0.6, 0.4  # mean probabilities
BROAD = 4.0  # pixels; what is broader than strokes does not tell a shift


def shifts_of(certain: np.ndarray) -> np.ndarray:
    """float64 (N, 2): x and y of the shifts that lay copies on one another, with (0, 0); none if there are too few.

    certain  bool (h, w): pixels that belong to a half-transparent mark
    """
    if certain.sum() < COPIES * LEAST_PIXELS:
        return np.zeros((0, 2))
    alike = _autocorrelation(certain)
    middle = np.array(certain.shape[::-1]) - 1
    highest = cv2.dilate(alike, np.ones((2 * NEAREST + 1,) * 2, np.uint8))
    peaks = np.argwhere((alike == highest) & (alike > ALIKE))[:, ::-1]
    peaks = peaks[(peaks != middle).any(1)]
    heights = alike[peaks[:, 1], peaks[:, 0]]
    peaks = peaks[heights > AS_BEST * heights.max(initial=0)]
    shifts = np.array([(0, 0), *(_refined(alike, x, y) - middle for x, y in peaks)], np.float64)
    copies = np.prod(1 - np.abs(shifts) / certain.shape[::-1], axis=1).sum()
    is_spread = (np.abs(shifts) / certain.shape[::-1]).max() > FAR
    return shifts if copies >= COPIES and is_spread else np.zeros((0, 2))


def pooled(values: np.ndarray, shifts: np.ndarray, box: Box) -> np.ndarray:
    """float32 (box.height, box.width, C): the sum of values float32 (h, w, C) over all copies of each pixel."""
    total = np.zeros((box.height, box.width, values.shape[2]), np.float32)
    for shift in shifts:
        total += cv2.warpAffine(values, np.column_stack([np.eye(2), shift - (box.x, box.y)]), (box.width, box.height))
    return total


def tiled(changed: np.ndarray, shifts: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels of all copies, of the probability float32 (h, w) that a mark changes each pixel."""
    total = pooled(np.dstack([changed, np.ones_like(changed)]), shifts, Box(0, 0, *changed.shape[::-1]))
    mean = total[..., 0] / total[..., 1]
    return parts_at(mean > SURE, mean > LIKELY)


def _autocorrelation(certain: np.ndarray) -> np.ndarray:
    """float32 (2 h - 1, 2 w - 1), -1 to 1: for each shift, of the parts that overlap; no shift is in the middle."""
    pixels = certain.astype(np.float32)
    strokes = cv2.GaussianBlur(pixels, (0, 0), 0.8) - cv2.GaussianBlur(pixels, (0, 0), BROAD)
    height, width = certain.shape
    size = cv2.getOptimalDFTSize(2 * height), cv2.getOptimalDFTSize(2 * width)
    own, energy, frame = (np.fft.rfft2(one, size) for one in (strokes, strokes**2, np.ones_like(strokes)))
    product, overlap = (
        np.roll(np.fft.irfft2(one, size), (height - 1, width - 1), (0, 1))[: 2 * height - 1, : 2 * width - 1]
        for one in (own * own.conj(), energy * frame.conj())
    )
    least = LEAST_PIXELS * np.square(strokes).sum() / certain.sum()
    overlap = np.maximum(overlap, least)
    return np.asarray(product / np.sqrt(overlap * overlap[::-1, ::-1]), np.float32)


def _refined(alike: np.ndarray, x: int, y: int) -> np.ndarray:
    """x and y of a peak between pixels: the vertex of the parabola through it and its neighbours."""
    near = np.pad(alike[max(y - 1, 0) : y + 2, max(x - 1, 0) : x + 2], ((y == 0, 1), (x == 0, 1)))
    before, after = np.array([near[1, 0], near[0, 1]]), np.array([near[1, 2], near[2, 1]])
    return np.asarray((x, y) + (after - before) / np.maximum(2 * (2 * near[1, 1] - before - after), 1e-6))
