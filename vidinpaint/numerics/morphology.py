"""Morphology of masks: `dilate` widens them, `distance_outside` measures how deep a pixel lies in them."""

from collections.abc import Iterator
from functools import lru_cache
from math import prod
from typing import Literal

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.kernels import inner, kernel, read_only, run_in_ranges
from vidinpaint.numerics.simd import first_of, load

Shape = Literal["disc", "ellipse", "square"]
BLOCK = 32  # pixels of a row that are looked at at once


def dilate(mask: np.ndarray, radius: int, shape: Shape = "ellipse") -> np.ndarray:
    """bool (..., H, W): each mask and the pixels within `radius` of it; for a radius of 0 the same array.

    mask    bool (H, W), or several in an array (..., H, W), each widened by itself
    radius  pixels, 0 or more
    shape   what lies within the radius: "ellipse", the disc of OpenCV with an outline rounded outwards; "disc", by the
            exact distance between pixel centres; "square", by the larger of dx and dy. Default: "ellipse"
    """
    if radius < 0:
        raise ValueError(f"expected a radius of 0 or more, found {radius}")
    if not radius:
        return mask
    masks, widened = read_only(np.asarray(mask, bool)), np.zeros(mask.shape, bool)
    frames = prod(mask.shape[:-2]), *mask.shape[-2:]
    arrays = masks.reshape(frames), _half_widths(radius, shape), widened.reshape(frames)
    run_in_ranges(_widen, frames[0], *arrays)
    return widened


def erode(mask: np.ndarray, radius: int, shape: Shape = "ellipse") -> np.ndarray:
    """bool (..., H, W): the pixels with only masked ones within `radius`; the frame's edge takes none. See `dilate`."""
    return ~dilate(~mask, radius, shape)


def closed(mask: np.ndarray, gap: np.ndarray) -> np.ndarray:
    """bool (H, W): a mask bool (H, W) with the gaps, also to the frame's edge, into which a shape does not fit.

    gap  the shape, uint8 of odd height and width, 1 = inside
    """
    return np.asarray(cv2.morphologyEx(mask.view(np.uint8), cv2.MORPH_CLOSE, gap) > 0)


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
    start = stop = again = _next(line, start, np.bool_(True))
    while again < len(line) and again <= stop + gap:
        stop = _next(line, again, np.bool_(False))
        again = _next(line[: stop + gap + 1], stop, np.bool_(True))
    return start, stop


@inner
def _next(line, x, wanted):  # type: ignore[no-untyped-def]
    """The first pixel of a line bool (W,), from x on, that has this value; W if none has."""
    while x + BLOCK <= len(line):
        marked = load(line, (x,), BLOCK)
        lane = first_of(marked if wanted else ~marked)
        if lane < BLOCK:
            return x + lane
        x += BLOCK
    while x < len(line) and line[np.uint64(x)] != wanted:
        x += 1
    return x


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
    """float32 (2,): (x, y) of a mask bool (H, W); NaN if it is empty."""
    return np.array(_centre(read_only(np.asarray(mask, bool))), np.float32)


@kernel
def _centre(mask):  # type: ignore[no-untyped-def]
    area = twice_x = total_y = 0
    for y in range(len(mask)):
        stop = np.int64(0)
        while stop < mask.shape[1]:
            start, stop = next_run(mask[y], stop, np.int64(0))
            length = stop - start
            area, twice_x, total_y = area + length, twice_x + length * (start + stop - 1), total_y + length * y
    return twice_x / (2 * area), total_y / area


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
    """bool (H, W): the mask, and the connected parts of a region that touch it, also at a corner; both bool (H, W)."""
    parts, runs = mask.copy(), np.empty((mask.size, 3), np.int32)  # of which little is ever touched
    _flood(parts, np.greater(region, mask, order="C"), runs)
    return parts


@kernel
def _flood(parts, left, runs):  # type: ignore[no-untyped-def]
    """Move all that touches the parts to them, out of what is left; runs: room for row, start and stop of each."""
    (H, W), count = parts.shape, 0
    for y in range(H):
        stop = np.int64(0)
        while stop < W:
            start, stop = next_run(parts[y], stop, np.int64(0))
            if start == W:
                break
            runs[count, 0], runs[count, 1], runs[count, 2] = y, start, stop
            count += 1
    while count:
        count -= 1
        middle, first, last = runs[count, 0], max(runs[count, 1] - 1, 0), min(runs[count, 2] + 1, W)
        for y in range(max(middle - 1, 0), min(middle + 2, H)):
            stop = np.int64(first)
            while stop < last:
                start, stop = next_run(left[y], stop, np.int64(0))
                if start >= last:
                    break
                while start and left[y, start - 1]:
                    start -= 1
                for x in range(np.uint64(start), np.uint64(stop)):
                    parts[y, x], left[y, x] = True, False
                runs[count, 0], runs[count, 1], runs[count, 2] = y, start, stop
                count += 1


def groups_of(mask: np.ndarray, reach: int) -> Iterator[np.ndarray]:
    """bool (h, w) each: the parts of a mask bool (h, w), together where they would touch if widened by `reach`."""
    count, labels = cv2.connectedComponents(dilate(mask, reach).view(np.uint8))
    return (mask & (labels == label) for label in range(1, count))


def without_pinholes(mask: np.ndarray, largest: float) -> np.ndarray:
    """bool (H, W): a mask with the holes in it that have at most `largest` pixels."""
    filled = mask.copy()
    if box := bounding_box(mask):
        margin = int(largest / min(box.width, box.height)) + 1  # what reaches across it is larger
        region = box.expanded(margin, margin, *mask.shape[::-1]).slices
        _, labels = cv2.connectedComponents((~mask[region]).view(np.uint8), connectivity=4)
        filled[region] |= (np.bincount(labels.ravel()) <= largest).take(labels)
    return filled
