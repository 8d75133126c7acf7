"""`steady_corners`: fine shapes that several pictures show in the same place.

An edge is not enough: the horizon stays where it is while a camera pans. Corners are measured by the smaller eigenvalue
of the structure tensor (Shi and Tomasi 1994, Good Features to Track).
"""

from functools import reduce
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.detection.marks.statistics import gradient
from vidinpaint.numerics.morphology import dilate

SIDE = 7  # pixels of the square over which gradients are summed
KEPT = 0.55  # share of a corner's strength that all pictures have in common, at least
FAINT, STRONG, VIVID = 5.0, 9.0, 14.0  # strength of each corner of a group, their mean, and that of letters
LINE, DENSE = (49, 5), 0.85  # pixels of a piece of a line of text, and the share of vivid corners in it
GAP = 5  # pixels by which corners are widened, so that the words of a line touch
LEAST = 100  # pixels of the corners of a group; a picture has fewer by chance


class SteadyCorners(NamedTuple):
    """bool (h, w) each.

    groups  corners that are close together
    lines   those that are as vivid and dense as in a line of text, in a row or a column of the picture
    """

    groups: list[np.ndarray]
    lines: list[np.ndarray]


def common_gradient(pictures: np.ndarray) -> np.ndarray:
    """float32 (2, h, w): the weakest of the gradients of pictures uint8 (n, h, w); 0 where their signs differ."""
    gradients = [gradient(picture) for picture in pictures]
    return np.asarray(np.clip(0, reduce(np.minimum, gradients), reduce(np.maximum, gradients)))


def steady_corners(pictures: np.ndarray) -> SteadyCorners:
    """Those that all pictures uint8 (n, h, w) show."""
    corners = _corners(common_gradient(pictures))
    if np.count_nonzero(corners > STRONG) < LEAST // 3:  # as mostly where the camera moves
        return SteadyCorners([], [])
    corners *= corners > KEPT * _corners(gradient(pictures[len(pictures) // 2]))
    return SteadyCorners([one for one in _parts(corners > FAINT) if corners[one].mean() > STRONG], _lines(corners))


def _lines(corners: np.ndarray) -> list[np.ndarray]:
    vivid, lines = (corners > VIVID).astype(np.float32), np.zeros(corners.shape, bool)
    for along in (LINE, LINE[::-1]):
        middles = (cv2.blur(vivid, along, borderType=cv2.BORDER_CONSTANT) > DENSE).view(np.uint8)
        lines |= cv2.dilate(middles, np.ones(along[::-1], np.uint8)).view(bool)
    return _parts(dilate(lines, SIDE // 2, "square") & (corners > STRONG))


def _parts(marked: np.ndarray) -> list[np.ndarray]:
    if np.count_nonzero(marked) < LEAST:
        return []
    _, labels = cv2.connectedComponents(dilate(marked, GAP).view(np.uint8))
    return [marked & (labels == label) for label in np.flatnonzero(np.bincount(labels[marked]) >= LEAST)]


def _corners(gradients: np.ndarray) -> np.ndarray:
    """float32 (h, w): the root mean square of gradients (2, h, w) in the direction in which it is least."""
    x, y = gradients
    xx, xy, yy = (cv2.blur(product, (SIDE, SIDE)) for product in (x * x, x * y, y * y))
    return np.asarray(np.sqrt(np.maximum((xx + yy) / 2 - cv2.magnitude((xx - yy) / 2, xy), 0)))
