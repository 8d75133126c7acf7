"""`moves_with_camera`: whether the whole picture moves as a line does.

What is right beside the letters of a plain banner tells nothing; the rest of the frame does.
"""

from itertools import pairwise

import cv2
import numpy as np

from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.titles.title import Title
from vidinpaint.numerics.channels import lengths

PAIRS, APART = 8, 0.1  # of frames that are compared; and seconds between the two of a pair
FEWEST = 3  # pairs in which it moves: for a moment, a title may move as the picture does
LONG_SIDE, POINTS = 320, 300  # pixels of the pictures in which motion is measured, and points that are followed
LEAST_WAY = 1.0  # pixels of these that the line moves in a pair that tells
EDGE, TEXTURED = 8, 0.1  # grey levels of what shows motion, and its least share of the frame
OFF = 0.3  # of the line's way, by which that of a point may differ
MANY = 0.3  # share of the points that move so. Measured: about 0.5 beside a banner in a pan, under 0.05 beside titles


def moves_with_camera(title: Title, footage: Footage) -> bool:
    """In most of the frames in which it moves; False before a plain picture."""
    apart = max(1, footage.frames_in(APART))
    pairs = list(pairwise(title.shown[::apart]))
    shares = [_share_along(title, footage, *pair) for pair in pairs[:: -(-len(pairs) // PAIRS) or 1]]
    told = [share for share in shares if share is not None]
    return len(told) >= FEWEST and float(np.median(told)) > MANY


def _share_along(title: Title, footage: Footage, first: int, second: int) -> float | None:
    """0 to 1: of the textured pixels away from the line, those that move as it does; None if it nearly rests."""
    scale = min(1, LONG_SIDE / max(footage.width, footage.height))
    way = scale * (title.corners(second) - title.corners(first)).mean(0)
    if np.hypot(*way) < LEAST_WAY:
        return None

    def small(picture: np.ndarray) -> np.ndarray:
        return cv2.resize(picture, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)

    before, after = (small(footage.grey(frame, frame + 1)[0]) for frame in (first, second))
    away = np.ones((footage.height, footage.width), np.uint8)
    away[title.way.place.slices] = 0
    textured = (cv2.morphologyEx(before, cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8)) > EDGE) & (small(away) > 0)
    if textured.mean() < TEXTURED:
        return 0.0
    points = np.argwhere(textured)[:: -(-np.count_nonzero(textured) // POINTS), ::-1].astype(np.float32, order="C")
    later, _, _ = cv2.calcOpticalFlowPyrLK(before, after, points, points.copy())
    return float(np.mean(lengths(later - points - way) < OFF * np.hypot(*way)))
