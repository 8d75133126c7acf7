"""`left_out_ends`: the head or the legs that a mask lacks, where it ends far from one side of its object's box.

People draw boxes about equally close on all sides (Lempitsky et al. 2009, Image Segmentation with a Bounding Box
Prior). What fills such a gap has colours that are rare beyond the box.
"""

from collections.abc import Iterator

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import dilate, parts_at

GAP = 0.05  # of the box's length, more than on the side where the mask comes closest to it
RING, LEAST_RING = 0.06, 3  # beyond the box: relative to its size, and pixels
LEAST_BEYOND = 30  # pixels, from which colours can be told
NECK = 0.04  # between an end and the mask, relative to the size of the box
OWN = 0.75  # probability of the gap, not of the ring, from which on a colour is the object's
LEVELS, BLUR = (32, 64, 64), 0.8  # of the histograms of L, a and b, and levels by which they are smoothed
SMOOTHING = 0.01  # of the probabilities, relative to the size of the box


def left_out_ends(picture: np.ndarray, box: Box, mask: np.ndarray, reached: Box) -> np.ndarray:
    """bool (box.height, box.width): what is close to the mask in its gaps, and belongs to the object.

    picture  uint8 (H, W, 3) RGB that holds the box
    mask     bool (box.height, box.width), True = object
    reached  the part of the box that the large parts of the mask reach over
    """
    ends, near = np.zeros_like(mask), dilate(mask, max(2, round(NECK * np.sqrt(box.area))))
    for gap in _gaps(reached, box.width, box.height):
        own = np.zeros_like(mask)
        own[gap.slices] = _only_in(picture, box, gap.moved(box.x, box.y)) > OWN
        end = own & parts_at(near, own)
        if np.count_nonzero(end) <= np.count_nonzero(mask):  # more was the sea, in a box that held the lines of a kite
            ends |= end
    return ends


def _gaps(reached: Box, width: int, height: int) -> Iterator[Box]:
    right, bottom = reached.x + reached.width, reached.y + reached.height
    sides = [(0, 0, width, reached.y), (0, bottom, width, height - bottom)]
    sides += [(0, 0, reached.x, height), (right, 0, width - right, height)]
    shares = [side[2] * side[3] / (width * height) for side in sides]
    return (Box(*side) for side, share in zip(sides, shares) if share > min(shares) + GAP)


def _only_in(picture: np.ndarray, box: Box, gap: Box) -> np.ndarray:
    """float32 (gap.height, gap.width), 0 to 1: how much more often each colour is in the gap than beyond the box."""
    size = np.sqrt(box.area)
    ring = max(LEAST_RING, round(RING * size))
    view = gap.expanded(ring, ring, *picture.shape[1::-1])
    beyond = np.ones(picture.shape[:2], bool)
    beyond[box.slices] = False
    if np.count_nonzero(beyond[view.slices]) < LEAST_BEYOND:
        return np.zeros((gap.height, gap.width), np.float32)
    bins = _bins(picture[view.slices])
    own = bins[gap.within(view).slices]
    inside, outside = (_frequencies(each)[own] for each in (own, bins[beyond[view.slices]]))
    return np.asarray(cv2.GaussianBlur(inside / (inside + outside), (0, 0), max(0.7, SMOOTHING * size)))


def _bins(picture: np.ndarray) -> np.ndarray:
    lab = cv2.cvtColor(cv2.GaussianBlur(picture, (3, 3), 0), cv2.COLOR_RGB2Lab)
    return np.asarray(np.ravel_multi_index(cv2.split(lab // (256 // np.array(LEVELS)).astype(np.uint8)), LEVELS))


def _frequencies(bins: np.ndarray) -> np.ndarray:
    """float32 (N,): the share of some pixels in each bin, and in those beside it."""
    counts = np.bincount(bins.ravel(), minlength=np.prod(LEVELS)).astype(np.float32).reshape(LEVELS)
    for _ in LEVELS:  # along the first axis, which then becomes the last
        counts = np.moveaxis(cv2.GaussianBlur(np.ascontiguousarray(counts), (1, 5), BLUR), 0, -1)
    return np.asarray(counts.ravel() / bins.size)
