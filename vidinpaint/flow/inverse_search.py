"""One level of dense inverse search, in which only known pixels are compared.

Kroeger, Timofte, Dai, Van Gool 2016, Fast Optical Flow using Dense Inverse Search, sections 2.1 and 2.2: each patch
tries the motions of its neighbours, and then Gauss-Newton steps; a pixel's flow is the weighted mean of the patches
that cover it (eq. 3). Here all sums over a patch leave out the pixels that are unknown in either frame.
"""

from functools import lru_cache
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.kernels import vector_inner, vector_kernel

PATCH = 8  # pixels of a side
AREA = PATCH * PATCH
STEPS = 4  # of Gauss-Newton, at most, in each of two passes
MIN_KNOWN = np.float32(16)  # pixels of a patch that both frames must show
DAMPING = np.float32(200)  # added to the sums of squared slopes: a plain patch does not slide away with its noise
SAME, CONVERGED = np.float32(0.1), np.float32(0.01)  # pixels: a neighbour's motion not worth trying; a last step
UNCOMPARED = np.float32(10)  # grey levels: the difference that is assumed where a pixel moves under a mask
ONE = np.float32(1)
RUN = np.dtype([("pixels", np.float32, PATCH)])  # one row of a patch, which is copied as one item
GREY, KNOWN, ACROSS, DOWN, MOVED_KNOWN, MOVED_LEFT, MOVED_RIGHT, WEIGHTS = range(8)
"""The planes of `_Patches`: of a patch in the first picture; in the second, at two adjacent columns; its weights."""


class _Patches(NamedTuple):
    """Room for the patches that are compared. Their pixels follow one another, as vector instructions need it.

    pixels float32 (planes, (PATCH + 1) * PATCH), and the same memory as runs, RUN (planes, PATCH + 1).
    """

    pixels: np.ndarray
    runs: np.ndarray


def runs_of(grey: np.ndarray, known: np.ndarray) -> np.ndarray:
    """RUN (4, rows, columns): what begins at each pixel, in the planes GREY to DOWN, with a border of PATCH pixels.

    grey float32 (H, W) in 0..255; known float32 (H, W), 1 or 0.
    """
    planes = np.empty((4, grey.shape[0] + 2 * PATCH + 1, grey.shape[1] + 2 * PATCH + 1), np.float32)
    cv2.copyMakeBorder(grey, PATCH, PATCH + 1, PATCH, PATCH + 1, cv2.BORDER_REPLICATE, planes[GREY])
    cv2.copyMakeBorder(known, PATCH, PATCH + 1, PATCH, PATCH + 1, cv2.BORDER_CONSTANT, planes[KNOWN])
    cv2.Sobel(planes[GREY], -1, 1, 0, planes[ACROSS], scale=1 / 8)
    cv2.Sobel(planes[GREY], -1, 0, 1, planes[DOWN], scale=1 / 8)
    return np.ndarray(planes[..., PATCH - 1 :].shape, RUN, planes, strides=planes.strides)


def searched(
    first: np.ndarray, second: np.ndarray, guess: np.ndarray, stride: int, where: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """What to add to a guess of the flow from `first` to `second`, both float32 (H, W, 2); and where that is known.

    first, second  see `runs_of`; H and W are at least PATCH
    stride         pixels between the patches
    where          bool (H, W): the pixels whose flow is improved; the change of the others is known to be zero
    """
    height, width = guess.shape[:2]
    ys, xs = _corners(height, stride), _corners(width, stride)
    motion, compared = np.empty((len(ys), len(xs), 2), np.float32), np.empty((len(ys), len(xs)), np.float32)
    room, sums = np.empty((WEIGHTS + 1, AREA + PATCH), np.float32), np.zeros((height, width, 3), np.float32)
    change, known, patches = np.zeros((height, width, 2), np.float32), ~where, _Patches(room, room.view(RUN))
    _match(first, second, np.ascontiguousarray(guess), xs, ys, patches, (motion, compared, sums), change, known)
    return change, known


@lru_cache(256)
def _corners(side: int, stride: int) -> np.ndarray:
    """int64 (n,): where patches begin along a side."""
    return np.minimum(np.arange(0, side - PATCH + stride, stride), side - PATCH)


@vector_kernel
def _match(first, second, guess, xs, ys, patches, room, change, known):  # type: ignore[no-untyped-def]
    """All of `searched` in one call: threads wait for each other whenever they return to the interpreter."""
    motion, compared, sums = room
    for j, y in enumerate(ys):
        for i, x in enumerate(xs):
            motion[j, i, 0], motion[j, i, 1] = guess[y + PATCH // 2, x + PATCH // 2]
            compared[j, i] = not known[y + PATCH // 2, x + PATCH // 2]
    _search(first, second, xs, ys, patches, motion, compared)
    _spread(first, second, xs, ys, patches, motion, compared, sums)
    _write_change(sums, guess, change, known)


@vector_inner
def _search(first, second, xs, ys, patches, motion, compared):  # type: ignore[no-untyped-def]
    """Improve the motion (rows, columns, 2) of the patches at xs, ys.

    compared (rows, columns): 0 for those that are left out; for the others, their known pixels are written
    """
    rows, columns = compared.shape
    for step in (1, -1):
        for entry in range(columns * rows):
            j, i = divmod(entry if step > 0 else columns * rows - 1 - entry, columns)
            if compared[j, i] == 0:
                continue
            _fetch_own(first, xs[i], ys[j], patches.runs)
            u, v = motion[j, i]
            least, count, change_u, change_v = np.float32(np.inf), np.float32(0), ONE, ONE
            for trial in range(3 + STEPS):
                new_u, new_v = u, v
                if trial > 2:
                    if abs(change_u) + abs(change_v) < CONVERGED:
                        break
                    new_u, new_v = u - change_u, v - change_v
                elif trial > 0:
                    column, row = (i - step, j) if trial == 1 else (i, j - step)
                    if not (0 <= column < columns and 0 <= row < rows):
                        continue
                    new_u, new_v = motion[row, column]
                    if abs(new_u - u) + abs(new_v - v) < SAME:
                        continue
                fractions = _fetch_moved(second, xs[i], ys[j], new_u, new_v, patches.runs)
                known, cost, next_u, next_v = _compare(patches.pixels, fractions)
                if known >= MIN_KNOWN and cost < least:
                    u, v, least, count, change_u, change_v = new_u, new_v, cost, known, next_u, next_v
                elif trial not in (1, 2):
                    break
            motion[j, i, 0], motion[j, i, 1], compared[j, i] = u, v, count


@vector_inner
def _compare(pixels, fractions):  # type: ignore[no-untyped-def]
    """Of two patches: the pixels compared, the variance of their differences, and the Gauss-Newton step."""
    n = d = dd = p = q = pp = pq = qq = dp = dq = np.float32(0)  # sums of differences d and of slopes p, q
    for k in range(np.uint64(AREA)):
        known = pixels[KNOWN, k] * pixels[MOVED_KNOWN, k]
        difference = known * _difference(pixels, fractions, k)
        across, down = known * pixels[ACROSS, k], known * pixels[DOWN, k]
        n, d, dd, p, q = n + known, d + difference, dd + difference * difference, p + across, q + down
        pp, pq, qq = pp + across * across, pq + across * down, qq + down * down
        dp, dq = dp + difference * across, dq + difference * down
    each = ONE / max(n, ONE)
    pp, pq, qq = pp - p * p * each + DAMPING, pq - p * q * each, qq - q * q * each + DAMPING
    dp, dq, determinant = dp - d * p * each, dq - d * q * each, pp * qq - pq * pq
    return n, (dd - d * d * each) * each, (qq * dp - pq * dq) / determinant, (pp * dq - pq * dp) / determinant


@vector_inner
def _spread(first, second, xs, ys, patches, motion, compared, sums):  # type: ignore[no-untyped-def]
    """Add the patches' weighted u, v and weights to sums (H, W, 3)."""
    pixels, weights = patches.pixels, patches.pixels[WEIGHTS]
    for j, y in enumerate(ys):
        for i, x in enumerate(xs):
            (u, v), share = motion[j, i], compared[j, i]
            if share == 0:
                continue
            _fetch_own(first, x, y, patches.runs)
            fractions = _fetch_moved(second, x, y, u, v, patches.runs)
            for k in range(np.uint64(AREA)):
                known = pixels[MOVED_KNOWN, k]
                difference = known * abs(_difference(pixels, fractions, k)) + (ONE - known) * UNCOMPARED
                weights[k] = share * pixels[KNOWN, k] / max(difference, ONE)
            for row in range(PATCH):
                for column in range(PATCH):
                    weight, total = weights[row * PATCH + column], sums[np.uint64(y + row), np.uint64(x + column)]
                    total[0], total[1], total[2] = total[0] + weight * u, total[1] + weight * v, total[2] + weight


@vector_inner
def _write_change(sums, guess, change, known):  # type: ignore[no-untyped-def]
    """Where it is not known yet, and patches tell it: how far their mean motion is from the guess."""
    for y in range(known.shape[0]):
        for x in range(known.shape[1]):
            if not known[y, x] and sums[y, x, 2] > 0:
                known[y, x] = True
                for c in range(2):
                    change[y, x, c] = sums[y, x, c] / sums[y, x, 2] - guess[y, x, c]


@vector_inner
def _fetch_own(picture, x, y, runs):  # type: ignore[no-untyped-def]
    for plane in range(DOWN + 1):
        for row in range(PATCH):
            runs[plane, row] = picture[plane, np.uint64(y + PATCH + row), np.uint64(x + PATCH)]


@vector_inner
def _fetch_moved(picture, x, y, u, v, runs):  # type: ignore[no-untyped-def]
    """Copy the pixels around a moved patch, within the border; returns the fractions of its place across and down."""
    _, rows, columns = picture.shape
    at_x = min(max(np.float32(x + PATCH) + u, np.float32(0)), np.float32(columns - 2))
    at_y = min(max(np.float32(y + PATCH) + v, np.float32(0)), np.float32(rows - PATCH - 1))
    left, top = int(at_x), int(at_y)
    for row in range(PATCH + 1):
        runs[MOVED_KNOWN, row] = picture[KNOWN, np.uint64(top + row), np.uint64(left)]
        runs[MOVED_LEFT, row] = picture[GREY, np.uint64(top + row), np.uint64(left)]
        runs[MOVED_RIGHT, row] = picture[GREY, np.uint64(top + row), np.uint64(left + 1)]
    return at_x - np.float32(left), at_y - np.float32(top)


@vector_inner
def _difference(pixels, fractions, k):  # type: ignore[no-untyped-def]
    """By how much pixel k of the moved patch, interpolated bilinearly, is brighter than that of the first."""
    (right, lower), below = fractions, k + np.uint64(PATCH)
    top = pixels[MOVED_LEFT, k] + right * (pixels[MOVED_RIGHT, k] - pixels[MOVED_LEFT, k])
    bottom = pixels[MOVED_LEFT, below] + right * (pixels[MOVED_RIGHT, below] - pixels[MOVED_LEFT, below])
    return top + lower * (bottom - top) - pixels[GREY, k]
