"""Morphology of masks: `dilate` widens them, `distance_outside` measures how deep a pixel lies in them."""

from typing import Literal

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.threads import in_threads

Shape = Literal["disc", "ellipse", "square"]
ROW_BY_ROW = 12  # pixels; the radius from which on `_widened_by_rows` is faster than OpenCV


def dilate(mask: np.ndarray, radius: int, shape: Shape = "ellipse") -> np.ndarray:
    """bool (..., H, W): each mask and the pixels within `radius` of it; for a radius of 0 the same array.

    mask    bool (H, W), or several in an array (..., H, W), each widened by itself
    radius  pixels, 0 or more
    shape   what lies within the radius: "ellipse", the disc of OpenCV with an outline rounded outwards; "disc", by the
            exact distance between pixel centres; "square", by the larger of dx and dy. Default: "ellipse"
    """
    if not radius:
        return mask
    if mask.ndim > 2:
        new = changed(mask)
        return np.stack(in_threads(lambda one: dilate(one, radius, shape), mask[new]))[np.cumsum(new) - 1]
    box, widened = bounding_box(mask), np.zeros(mask.shape, bool)
    if box:
        region = box.expanded(radius, radius, *mask.shape[::-1]).slices  # the part of the frame that can change
        widened[region] = _widened(mask[region], radius, shape)
    return widened


def _widened(mask: np.ndarray, radius: int, shape: Shape) -> np.ndarray:
    if shape == "disc":
        return np.asarray(distance_outside(~mask) <= radius)
    side = 2 * radius + 1
    element = cv2.getStructuringElement(cv2.MORPH_ELLIPSE if shape == "ellipse" else cv2.MORPH_RECT, (side, side))
    if shape == "square" or radius < ROW_BY_ROW:
        return np.asarray(cv2.dilate(mask.astype(np.uint8), element) > 0)
    return _widened_by_rows(mask, (element[radius:].sum(1) // 2).tolist())


def _widened_by_rows(mask: np.ndarray, half_widths: list[int]) -> np.ndarray:
    """As by a convex, symmetric element, of which these are the rows from the middle one outwards.

    The time grows with its radius, where that of OpenCV grows with its area.
    """
    wide, widened, reached = mask.astype(np.uint8), np.zeros(mask.shape, np.uint8), 0
    for down in reversed(range(min(len(half_widths), len(mask)))):
        more, reached = half_widths[down] - reached, half_widths[down]
        if more:
            wide = cv2.dilate(wide, np.ones((1, 2 * more + 1), np.uint8))
        widened[down:] |= wide[: len(mask) - down]
        widened[: len(mask) - down] |= wide[down:]
    return widened > 0


def changed(masks: np.ndarray) -> np.ndarray:
    """bool (T,): whether each of T masks differs from the one before it, as the first one does.

    Text, logos and boxes stay the same for many frames: `masks[new]` has each of them once, and `np.cumsum(new) - 1`
    tells where.
    """
    return np.array([t == 0 or not np.array_equal(masks[t - 1], masks[t]) for t in range(len(masks))], bool)


def bounding_box(mask: np.ndarray) -> Box | None:
    """The smallest box that holds every True pixel of bool (H, W); None where there is none."""
    x, y, width, height = cv2.boundingRect(np.ascontiguousarray(mask).view(np.uint8))
    return Box(x, y, width, height) if width else None


def distance_outside(mask: np.ndarray) -> np.ndarray:
    """float32 (H, W): exact Euclidean distance of each pixel of a mask to the nearest pixel outside it; zero outside.

    mask  bool (H, W); pixels are one apart
    """
    distance = cv2.distanceTransform(mask.astype(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_PRECISE)
    # OpenCV's last digit may differ from call to call; squares of distances are whole numbers
    return np.sqrt(np.rint(np.square(distance, dtype=np.float64))).astype(np.float32)


def parts_at(mask: np.ndarray, region: np.ndarray) -> np.ndarray:
    """bool (H, W): the mask, and the connected parts of a region that touch it; both bool (H, W)."""
    count, label = cv2.connectedComponents((region | mask).astype(np.uint8))
    touching = np.bincount(label[mask], minlength=count) > 0
    touching[0] = False
    return np.asarray(touching[label])


def without_pinholes(mask: np.ndarray, largest: float) -> np.ndarray:
    """bool (H, W): a mask with the holes in it that have at most `largest` pixels."""
    _, labels, statistics, _ = cv2.connectedComponentsWithStats((~mask).view(np.uint8), connectivity=4)
    return np.asarray(mask | (statistics[:, cv2.CC_STAT_AREA] <= largest)[labels])
