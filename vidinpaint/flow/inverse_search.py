"""One level of dense inverse search, in which only known pixels are compared.

Kroeger, Timofte, Dai, Van Gool 2016, Fast Optical Flow using Dense Inverse Search, sections 2.1 and 2.2: each patch
tries the motions of its neighbours, and then Gauss-Newton steps; a pixel's flow is the weighted mean of the patches
that cover it (eq. 3). Here all sums over a patch leave out the pixels that are unknown in either frame.
"""

from functools import lru_cache

import numpy as np

from vidinpaint.numerics.kernels import vector_inner, vector_kernel
from vidinpaint.numerics.simd import filled, load, store, total

PATCH = 8  # pixels of a side; a row is one vector
STEPS = 4  # of Gauss-Newton, at most, in each of two passes
MIN_KNOWN = np.float32(16)  # pixels of a patch that both frames must show
DAMPING = np.float32(200)  # added to the sums of squared slopes: a plain patch does not slide away with its noise
SAME, CONVERGED = np.float32(0.1), np.float32(0.01)  # pixels: a neighbour's motion not worth trying; a last step
UNCOMPARED = np.float32(10)  # grey levels: the difference that is assumed where a pixel moves under a mask
ONE = np.float32(1)
GREY, KNOWN, ACROSS, DOWN = range(4)


def planes_of(grey: np.ndarray, known: np.ndarray) -> np.ndarray:
    """float32 (4, rows, columns): the planes GREY to DOWN, the last two its slopes, with a border of PATCH pixels.

    grey float32 (H, W) in 0..255; known float32 (H, W), 1 or 0.
    """
    planes = np.empty((4, grey.shape[0] + 2 * PATCH + 1, grey.shape[1] + 2 * PATCH + 1), np.float32)
    _write_planes(grey, known, planes)
    return planes


@vector_kernel
def _write_planes(grey, known, planes):  # type: ignore[no-untyped-def]
    """The border repeats the edge, and is unknown; slopes are those of Sobel, and are not written there."""
    (H, W), (_, rows, columns) = grey.shape, planes.shape
    for row in range(rows):
        y = min(max(row - PATCH, 0), H - 1)
        for x in range(PATCH + 1):
            planes[GREY, row, x], planes[GREY, row, columns - 1 - x] = grey[y, 0], grey[y, W - 1]
            planes[KNOWN, row, x] = planes[KNOWN, row, columns - 1 - x] = 0
        for x in range(W):
            planes[GREY, row, x + PATCH] = grey[y, x]
            planes[KNOWN, row, x + PATCH] = known[y, x] * np.float32(y == row - PATCH)
    for y in range(PATCH, PATCH + H):
        for first in range(PATCH, PATCH + W, PATCH):
            across = down = filled(0.0, PATCH)
            for k, weight in (-1, 1 / 8), (0, 2 / 8), (1, 1 / 8):
                across += weight * (_row(planes[GREY], first + 1, y + k) - _row(planes[GREY], first - 1, y + k))
                down += weight * (_row(planes[GREY], first + k, y + 1) - _row(planes[GREY], first + k, y - 1))
            store(planes, (ACROSS, y, first), across)
            store(planes, (DOWN, y, first), down)


def searched(
    first: np.ndarray, second: np.ndarray, guess: np.ndarray, stride: int, where: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """What to add to a guess of the flow from `first` to `second`, both float32 (H, W, 2); and where that is known.

    first, second  see `planes_of`; H and W are at least PATCH
    stride         pixels between the patches
    where          bool (H, W): the pixels whose flow is improved; the change of the others is known to be zero
    """
    height, width = guess.shape[:2]
    ys, xs = _corners(height, stride), _corners(width, stride)
    motion, compared = np.empty((len(ys), len(xs), 5), np.float32), np.empty((len(ys), len(xs)), np.float32)
    sums, change, known = np.zeros((3, height, width), np.float32), np.empty((height, width, 2), np.float32), ~where
    _match(first, second, np.ascontiguousarray(guess), xs, ys, (motion, compared, sums), change, known)
    return change, known


@lru_cache(256)
def _corners(side: int, stride: int) -> np.ndarray:
    """int64 (n,): where patches begin along a side."""
    return np.minimum(np.arange(0, side - PATCH + stride, stride), side - PATCH)


@vector_kernel
def _match(first, second, guess, xs, ys, room, change, known):  # type: ignore[no-untyped-def]
    """All of `searched` in one call: threads wait for each other whenever they return to the interpreter."""
    motion, compared, sums = room
    for j, y in enumerate(ys):
        for i, x in enumerate(xs):
            motion[j, i, 0], motion[j, i, 1] = guess[y + PATCH // 2, x + PATCH // 2]
            compared[j, i] = not known[y + PATCH // 2, x + PATCH // 2]
    _search(first, second, xs, ys, motion, compared)
    _spread(first, second, xs, ys, motion, compared, sums)
    _write_change(sums, guess, change, known)


@vector_inner
def _search(first, second, xs, ys, motion, compared):  # type: ignore[no-untyped-def]
    """Improve the motion of the patches at xs, ys.

    motion (rows, columns, 5): u and v; then their cost and the next step, which are kept from one pass for the next
    compared (rows, columns): 0 for those that are left out; for the others, their known pixels are written
    """
    rows, columns = compared.shape
    for step in (1, -1):
        for entry in range(columns * rows):
            j, i = divmod(entry if step > 0 else columns * rows - 1 - entry, columns)
            if compared[j, i] == 0:
                continue
            u, v, least, change_u, change_v = motion[j, i]
            least, count = (least, compared[j, i]) if step < 0 else (np.float32(np.inf), np.float32(0))
            for trial in range(int(step < 0), 3 + STEPS):
                new_u, new_v = u, v
                if trial > 2:
                    if abs(change_u) + abs(change_v) < CONVERGED:
                        break
                    new_u, new_v = u - change_u, v - change_v
                elif trial > 0:
                    column, row = (i - step, j) if trial == 1 else (i, j - step)
                    if not (0 <= column < columns and 0 <= row < rows):
                        continue
                    new_u, new_v = motion[row, column, :2]
                    if abs(new_u - u) + abs(new_v - v) < SAME:
                        continue
                known, cost, next_u, next_v = _compare(first, second, xs[i], ys[j], new_u, new_v)
                if known >= MIN_KNOWN and cost < least:
                    u, v, least, count, change_u, change_v = new_u, new_v, cost, known, next_u, next_v
                elif trial not in (1, 2):
                    change_u = change_v = np.float32(0)
                    break
            compared[j, i] = count
            for k, value in enumerate((u, v, least, change_u, change_v)):
                motion[j, i, k] = value


@vector_inner
def _compare(first, second, x, y, u, v):  # type: ignore[no-untyped-def]
    """Of a patch and a motion: the pixels compared, the variance of their differences, and the Gauss-Newton step."""
    n = d = dd = p = q = pp = pq = qq = dp = dq = filled(0.0, PATCH)  # sums of differences d and of slopes p, q
    place, x, y = _moved(second, x, y, u, v), x + PATCH, y + PATCH
    for row in range(PATCH):
        grey, known = _moved_row(second, place, row)
        known *= _row(first[KNOWN], x, y + row)
        difference = known * (grey - _row(first[GREY], x, y + row))
        across, down = known * _row(first[ACROSS], x, y + row), known * _row(first[DOWN], x, y + row)
        n, d, dd, p, q = n + known, d + difference, dd + difference * difference, p + across, q + down
        pp, pq, qq = pp + across * across, pq + across * down, qq + down * down
        dp, dq = dp + difference * across, dq + difference * down
    return _step(
        total(n), total(d), total(dd), total(p), total(q), total(pp), total(pq), total(qq), total(dp), total(dq)
    )


@vector_inner
def _step(n, d, dd, p, q, pp, pq, qq, dp, dq):  # type: ignore[no-untyped-def]
    each = ONE / max(n, ONE)
    pp, pq, qq = pp - p * p * each + DAMPING, pq - p * q * each, qq - q * q * each + DAMPING
    dp, dq, determinant = dp - d * p * each, dq - d * q * each, pp * qq - pq * pq
    return n, (dd - d * d * each) * each, (qq * dp - pq * dq) / determinant, (pp * dq - pq * dp) / determinant


@vector_inner
def _spread(first, second, xs, ys, motion, compared, sums):  # type: ignore[no-untyped-def]
    """Add the patches' weighted u, v and weights to sums (3, H, W)."""
    for j, y in enumerate(ys):
        for i, x in enumerate(xs):
            (u, v), share = motion[j, i, :2], compared[j, i]
            if share == 0:
                continue
            place = _moved(second, x, y, u, v)
            for row in range(PATCH):
                grey, known = _moved_row(second, place, row)
                difference = abs(grey - _row(first[GREY], x + PATCH, y + PATCH + row))
                difference = max(known * difference + (1 - known) * UNCOMPARED, 1)
                weight = share * _row(first[KNOWN], x + PATCH, y + PATCH + row) / difference
                for plane, value in enumerate((u, v, ONE)):
                    store(sums, (plane, y + row, x), _row(sums[plane], x, y + row) + weight * value)


@vector_inner
def _write_change(sums, guess, change, known):  # type: ignore[no-untyped-def]
    """Where it is not known yet, and patches tell it: how far their mean motion is from the guess."""
    for y in range(known.shape[0]):
        guessed, changed = guess[y].flat, change[y].flat
        for x in range(known.shape[1]):
            is_new = (not known[y, x]) & (sums[2, y, x] > 0)
            each, counts = ONE / (sums[2, y, x] if is_new else ONE), np.float32(is_new)
            known[y, x] |= is_new
            for c in range(2):
                changed[2 * x + c] = counts * (sums[c, y, x] * each - guessed[2 * x + c])


@vector_inner
def _moved(planes, x, y, u, v):  # type: ignore[no-untyped-def]
    """Where a moved patch begins in the planes, within their border: column, row, and the fractions of both."""
    _, rows, columns = planes.shape
    at_x = min(max(np.float32(0), np.float32(x + PATCH) + u), np.float32(columns - PATCH - 1))
    at_y = min(max(np.float32(0), np.float32(y + PATCH) + v), np.float32(rows - PATCH - 1))
    return int(at_x), int(at_y), at_x - np.floor(at_x), at_y - np.floor(at_y)


@vector_inner
def _moved_row(planes, place, row):  # type: ignore[no-untyped-def]
    """A row of that patch, interpolated bilinearly, and where it is known."""
    (x, top, right, lower), grey = place, planes[GREY]
    above = (ONE - right) * _row(grey, x, top + row) + right * _row(grey, x + 1, top + row)
    below = (ONE - right) * _row(grey, x, top + row + 1) + right * _row(grey, x + 1, top + row + 1)
    return above + lower * (below - above), _row(planes[KNOWN], x, top + row)


@vector_inner
def _row(plane, x, y):  # type: ignore[no-untyped-def]
    return load(plane, (y, x), PATCH)
