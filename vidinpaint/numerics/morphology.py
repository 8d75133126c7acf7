"""Morphology of masks: `dilate` widens them, `distance_outside` measures how deep a pixel lies in them."""

from functools import lru_cache
from typing import Literal

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.threads import in_threads

Shape = Literal["disc", "ellipse", "square"]
FEW = 4  # pixels; the radius from which on `_paint_runs` is faster than OpenCV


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
    if box and (shape == "square" or radius < FEW):
        region = box.expanded(radius, radius, *mask.shape[::-1]).slices  # the part of the frame that can change
        element = np.abs(np.arange(-radius, radius + 1)) <= _half_widths(radius, shape)[:, None]
        widened[region] = cv2.dilate(mask[region].astype(np.uint8), element.view(np.uint8)).view(bool)
    elif box:
        _paint_runs(_runs(mask, box), _half_widths(radius, shape), widened)
    return widened


@lru_cache(64)
def _half_widths(radius: int, shape: Shape) -> np.ndarray:
    """int64 (2 * radius + 1,): how far each row of the shape reaches to both sides."""
    exact = np.sqrt(radius**2 - np.arange(-radius, radius + 1) ** 2)
    widths = {"disc": np.floor(exact), "ellipse": np.rint(exact), "square": np.full_like(exact, radius)}
    return np.asarray(widths[shape], np.int64)


def _runs(mask: np.ndarray, box: Box) -> np.ndarray:
    """int64 (N, 3): row, start and stop of each run of True pixels, all of which lie in the box."""
    padded = np.zeros((box.height, box.width + 2), bool)
    padded[:, 1:-1] = mask[box.slices]
    rows, columns = np.divmod(np.flatnonzero(padded.ravel()[1:] != padded.ravel()[:-1]), box.width + 2)
    return np.column_stack([rows[::2] + box.y, columns.reshape(-1, 2) + box.x])


@kernel
def _paint_runs(runs, half_widths, widened):  # type: ignore[no-untyped-def]
    """The time grows with the radius and the length of the outline; that of OpenCV with the areas of both."""
    (H, W), radius = widened.shape, len(half_widths) // 2
    for k in range(len(runs)):
        y, start, stop = runs[k]
        for row in range(max(0, y - radius), min(H, y + radius + 1)):
            half = half_widths[row - y + radius]
            for x in range(np.uint64(max(0, start - half)), np.uint64(min(W, stop + half))):
                widened[np.uint64(row), x] = True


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


def centre_of_mass(mask: np.ndarray) -> np.ndarray:
    """float32 (2,): (x, y) of a mask bool (H, W) that is not empty."""
    moments = cv2.moments(mask.astype(np.uint8))
    return np.array([moments["m10"] / moments["m00"], moments["m01"] / moments["m00"]], np.float32)


def distance_outside(mask: np.ndarray) -> np.ndarray:
    """float32 (H, W): exact Euclidean distance of each pixel of a mask to the nearest pixel outside it; zero outside.

    mask  bool (H, W); pixels are one apart
    """
    distance, box = np.zeros(mask.shape, np.float32), bounding_box(mask)
    if box:
        region = box.expanded(1, 1, *mask.shape[::-1]).slices
        found = cv2.distanceTransform(mask[region].astype(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_PRECISE)
        # OpenCV's last digit may differ from call to call; squares of distances are whole numbers
        distance[region] = np.sqrt(np.rint(np.square(found, dtype=np.float64)))
    return distance


def parts_at(mask: np.ndarray, region: np.ndarray) -> np.ndarray:
    """bool (H, W): the mask, and the connected parts of a region that touch it; both bool (H, W)."""
    parts = mask | region
    if box := bounding_box(parts):
        count, label = cv2.connectedComponents(parts[box.slices].astype(np.uint8))
        touching = np.zeros(count, bool)
        touching[label[mask[box.slices]]] = True
        parts[box.slices] = touching.take(label)
    return np.asarray(parts)


def without_pinholes(mask: np.ndarray, largest: float) -> np.ndarray:
    """bool (H, W): a mask with the holes in it that have at most `largest` pixels."""
    _, labels, statistics, _ = cv2.connectedComponentsWithStats((~mask).view(np.uint8), connectivity=4)
    return np.asarray(mask | (statistics[:, cv2.CC_STAT_AREA] <= largest)[labels])
