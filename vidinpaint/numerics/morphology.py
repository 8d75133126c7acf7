"""Morphology of masks: `dilate` widens them, `distance_outside` measures how deep a pixel lies in them."""

from functools import lru_cache
from math import prod
from typing import Literal

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.kernels import inner, kernel, read_only, run_in_ranges

Shape = Literal["disc", "ellipse", "square"]
BLOCK = 64  # pixels of a row that are skipped at once if none of them is marked


def dilate(mask: np.ndarray, radius: int, shape: Shape = "ellipse") -> np.ndarray:
    """bool (..., H, W): each mask and the pixels within `radius` of it; for a radius of 0 the same array.

    mask    bool (H, W), or several in an array (..., H, W), each widened by itself
    radius  pixels, 0 or more
    shape   what lies within the radius: "ellipse", the disc of OpenCV with an outline rounded outwards; "disc", by the
            exact distance between pixel centres; "square", by the larger of dx and dy. Default: "ellipse"
    """
    if not radius:
        return mask
    masks, widened = read_only(np.asarray(mask, bool)), np.zeros(mask.shape, bool)
    frames = prod(mask.shape[:-2]), *mask.shape[-2:]
    arrays = masks.view(np.uint8).reshape(frames), _half_widths(radius, shape), widened.reshape(frames)
    run_in_ranges(_widen, frames[0], *arrays)
    return widened


@lru_cache(64)
def _half_widths(radius: int, shape: Shape) -> np.ndarray:
    """int64 (2 * radius + 1,): how far each row of the shape reaches to both sides."""
    exact = np.sqrt(radius**2 - np.arange(-radius, radius + 1) ** 2)
    widths = {"disc": np.floor(exact), "ellipse": np.rint(exact), "square": np.full_like(exact, radius)}
    return np.asarray(widths[shape], np.int64)


@kernel
def _widen(start, stop, masks, half_widths, widened):  # type: ignore[no-untyped-def]
    """Paint the shape along each run of pixels: the time grows with radius and outline, not with the areas."""
    (_, H, W), radius = masks.shape, len(half_widths) // 2
    for t in range(start, stop):
        for y in range(H):
            last = np.int64(0)
            while last < W:
                first, last = next_run(masks[t, y], last, 2 * half_widths[0])
                for row in range(max(0, y - radius), min(H, y + radius + 1) if first < W else 0):
                    half, line = half_widths[row - y + radius], widened[t, row]
                    for x in range(np.uint64(max(0, first - half)), np.uint64(min(W, last + half))):
                        line[x] = True


@inner
def next_run(line, start, gap):  # type: ignore[no-untyped-def]
    """Start and stop of the next marked pixels, with gaps of up to so many; the start is the line's end if none is."""
    while start + BLOCK <= len(line):
        marked = np.uint8(0)
        for x in range(BLOCK):
            marked = np.uint8(marked | line[np.uint64(start + x)])
        if marked:
            break
        start += BLOCK
    while start < len(line) and not line[np.uint64(start)]:
        start += 1
    stop = x = start
    while x < len(line) and x <= stop + gap:
        x += 1
        if line[np.uint64(x - 1)]:
            stop = x
    return start, stop


def changed(masks: np.ndarray) -> np.ndarray:
    """bool (T,): whether each of T masks differs from the one before it, as the first one does.

    Text, logos and boxes stay the same for many frames: `masks[new]` has each of them once, and `np.cumsum(new) - 1`
    tells where.
    """
    return np.array([t == 0 or not np.array_equal(masks[t - 1], masks[t]) for t in range(len(masks))], bool)


def bounding_box(mask: np.ndarray) -> Box | None:
    """The smallest box that holds every True pixel of bool (H, W); None where there is none."""
    x, y, right, bottom = _bounds(read_only(mask).view(np.uint8), np.zeros(mask.shape[1], np.uint8))
    return Box(x, y, right - x, bottom - y) if bottom else None


@kernel
def _bounds(mask, columns):  # type: ignore[no-untyped-def]
    """Left, top, right and bottom; columns (W,): zeros, to work in."""
    (top, left), right, bottom = mask.shape, 0, 0
    for y in range(len(mask)):
        marked = np.uint8(0)
        for x in range(len(columns)):
            marked = np.uint8(marked | mask[y, x])
            columns[x] |= mask[y, x]
        if marked:
            top, bottom = min(top, y), y + 1
    for x in range(len(columns)):
        if columns[x]:
            left, right = min(left, x), x + 1
    return left, top, right, bottom


def areas(masks: np.ndarray) -> np.ndarray:
    """int64 (T,): the pixels of each of the masks bool (T, H, W); ten times as fast as their sum."""
    return np.array([np.count_nonzero(mask) for mask in masks], np.int64)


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
    filled = mask.copy()
    if box := bounding_box(mask):
        margin = int(largest / min(box.width, box.height)) + 1  # what reaches across it is larger
        region = box.expanded(margin, margin, *mask.shape[::-1]).slices
        _, labels = cv2.connectedComponents((~mask[region]).view(np.uint8), connectivity=4)
        filled[region] |= (np.bincount(labels.ravel()) <= largest).take(labels)
    return filled
