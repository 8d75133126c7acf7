"""Pictures and masks for `train_sketch.py`."""

import cv2
import numpy as np
from numpy.random import Generator
from photo_pieces import as_filmed, collage, letters, piece, shape

from vidinpaint.inpainters.correction import MAX_DEPTH
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation
from vidinpaint.numerics.morphology import distance_outside

SIDE = 160
WHITE = 2**15 - 1
LARGEST = 14, 28, 48, 48, 72  # pixels, of the shorter side of the masks in one picture
MASKED = 0.12, 0.35  # share of a picture from which on no further mask is added


def stretched(random: Generator, photos: list[np.ndarray], height: int, width: int) -> np.ndarray:
    """As `piece`, seen at a slant."""
    corners = np.float32([[0, 0], [1, 0], [1, 1], [0, 1]])
    inside = np.abs(corners - 0.4 * random.random((4, 2)) ** 2) * 1.25
    matrix = cv2.getPerspectiveTransform(*(np.float32(one * (width - 1, height - 1)) for one in (inside, corners)))
    return cv2.warpPerspective(piece(random, photos, height * 5 // 4, width * 5 // 4), matrix, (width, height))


def random_picture(random: Generator, photos: list[np.ndarray], side: int) -> np.ndarray:
    """float32 (side, side, 3) in [0, 1], of 8 bits; some are pale, dim, shaken, or have a black bar."""
    kind = (piece, stretched, as_filmed, collage)[random.choice(4, p=[0.45, 0.25, 0.17, 0.13])]
    picture = kind(random, photos, side, side)
    if random.random() < 0.5:
        colourful = max(0, random.uniform(-0.15, 1.3))
        mix = (colourful * np.eye(3) + (1 - colourful) / 3) * random.uniform(0.5, 1.2) * random.normal(1, 0.06, (3, 1))
        picture = cv2.transform(picture, mix)
    if random.random() < 0.08:
        picture = cv2.blur(picture, (int(random.integers(2, 12)), int(random.integers(1, 4))))
    if random.random() < 0.04:
        np.rot90(picture, random.integers(4))[: random.integers(4, side // 3)] = 0
    return np.rint(picture.clip(0, 1) * 255) / np.float32(255)


def stroke(random: Generator, height: int, width: int, side: float) -> np.ndarray:
    """As `shape`: a band across the picture, level or of a few straight parts."""
    points = random.uniform(-0.2, 1.2, (random.integers(2, 4), 2)) * (width, height)
    if random.random() < 0.4:
        points[:, 1] = points[0, 1]
    return cv2.polylines(np.zeros((height, width), np.uint8), [np.int32(points)], False, 255, int(1 + side / 1.5))


def ragged(random: Generator, height: int, width: int, side: float) -> np.ndarray:
    """As `shape`, with an outline such as people have, or what propagation leaves of a mask."""
    knots = random.normal(0, 0.2 * side, (*random.integers(4, 16, 2), 2)).astype(np.float32)
    places = cv2.resize(knots, (width, height), interpolation=cv2.INTER_CUBIC)
    places += np.indices((height, width), np.float32)[::-1].transpose(1, 2, 0)
    return cv2.remap(shape(random, height, width, side), places, None, cv2.INTER_NEAREST, None, cv2.BORDER_REPLICATE)


def random_mask(random: Generator, side: int) -> np.ndarray:
    """bool (side, side), less than three fifths of it."""
    draw = (shape, ragged, stroke, letters)[random.choice(4, p=[0.5, 0.22, 0.13, 0.15])]
    largest, enough = 40 if draw is letters else random.choice(LARGEST), random.uniform(*MASKED)
    mask = np.zeros((side, side), bool)
    while np.count_nonzero(mask) < enough * mask.size:
        more = mask | (draw(random, side, side, random.uniform(largest / 3, largest)) > 127)
        mask = more if np.count_nonzero(more) < 0.6 * mask.size else mask
    return mask


def packed(picture: np.ndarray, other: np.ndarray, truth: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """int16 (H, W, 10), WHITE for 1: the three pictures, and the depth of the mask relative to MAX_DEPTH."""
    depth = np.minimum(distance_outside(mask) / MAX_DEPTH, 1)
    return (cv2.merge([picture, other, truth, depth]).clip(0, 1) * WHITE).astype(np.int16)


def example(random: Generator, photos: list[np.ndarray]) -> np.ndarray:
    truth, mask = random_picture(random, photos, SIDE), random_mask(random, SIDE)
    smooth = smooth_interpolation((truth * ~mask[..., None])[None], mask[None], ROUGH)[0]
    return packed(smooth, smooth, truth, mask)
