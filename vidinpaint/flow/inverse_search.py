"""One level of dense inverse search, in which only known pixels are compared.

Kroeger, Timofte, Dai, Van Gool 2016, Fast Optical Flow using Dense Inverse Search, sections 2.1 and 2.2: each patch
tries the motions of its neighbours, and then Gauss-Newton steps; a pixel's flow is the weighted mean of the patches
that cover it (eq. 3). Here all sums over a patch leave out the pixels that are unknown in either frame.
"""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.kernels import vector_inner, vector_kernel
from vidinpaint.numerics.laplace import push_pull

PATCH = 8  # pixels of a side
AREA = PATCH * PATCH
STEPS = 4  # of Gauss-Newton, at most, in each of two passes
MIN_KNOWN = np.float32(6)  # pixels of a patch that both frames must show
SAME, CONVERGED = np.float32(0.1), np.float32(0.01)  # pixels: a neighbour's motion not worth trying; a last step
UNCOMPARED = np.float32(10)  # grey levels: the difference that is assumed where a pixel moves under a mask
ONE = np.float32(1)


class Strips(NamedTuple):
    """A picture with a border of PATCH unknown pixels, laid out so that the pixels of any patch follow one another.

    Each is float32 (columns, rows * PATCH): [x, y * PATCH + i] holds the pixel in row y and column x + i. Loops over
    such patches are compiled to vector instructions.
    """

    grey: np.ndarray
    known: np.ndarray
    across: np.ndarray
    down: np.ndarray

    @classmethod
    def of(cls, grey: np.ndarray, known: np.ndarray) -> "Strips":
        """grey float32 (H, W) in 0..255; known float32 (H, W), 1 or 0."""
        slopes = (cv2.Sobel(grey, -1, x, 1 - x, scale=1 / 8, borderType=cv2.BORDER_REPLICATE) for x in (1, 0))
        others = (_strips(each, cv2.BORDER_CONSTANT) for each in (known, *slopes))
        return cls(_strips(grey, cv2.BORDER_REPLICATE), *others)


def _strips(picture: np.ndarray, border: int) -> np.ndarray:
    padded = cv2.copyMakeBorder(picture, PATCH, PATCH + 1, PATCH, PATCH + 1, border)
    rows, columns = padded.shape
    # a run of PATCH pixels is one item, and is copied as one
    runs = np.ndarray((columns - PATCH + 1, rows), f"V{4 * PATCH}", padded, strides=(4, 4 * columns))
    return runs.copy().view(np.float32)


def searched(first: Strips, second: Strips, guess: np.ndarray, stride: int) -> np.ndarray:
    """Flow float32 (H, W, 2) from `first` to `second`, from a guess of it, by patches `stride` pixels apart.

    Where no patch can be compared, it is interpolated; if none can, it is the guess. H and W are at least PATCH.
    """
    height, width = guess.shape[:2]
    ys, xs = (np.minimum(np.arange(0, side - PATCH + stride, stride), side - PATCH) for side in (height, width))
    motion = guess[ys + PATCH // 2, xs[:, None] + PATCH // 2]
    compared = np.zeros(motion.shape[:2], np.float32)
    _search(first, second, xs, ys, motion, compared)
    sums = np.zeros((3, height, width), np.float32)
    _spread(first, second, xs, ys, motion, compared, np.empty((3, height * PATCH), np.float32), sums)
    covered = sums[2] > 0
    return push_pull(cv2.merge(list(sums[:2] / (sums[2] + 1e-9))), covered) if covered.any() else guess


@vector_kernel
def _search(first, second, xs, ys, motion, compared):  # type: ignore[no-untyped-def]
    """Improve the motion (columns, rows, 2) of the patches at xs, ys; compared (columns, rows): their known pixels."""
    columns, rows = compared.shape
    for step in (1, -1):
        for entry in range(columns * rows):
            i, j = divmod(entry if step > 0 else columns * rows - 1 - entry, rows)
            u, v = motion[i, j]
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
                    new_u, new_v = motion[column, row]
                    if abs(new_u - u) + abs(new_v - v) < SAME:
                        continue
                known, cost, next_u, next_v = _compare(first, second, xs[i], ys[j], new_u, new_v)
                if known >= MIN_KNOWN and cost < least:
                    u, v, least, count, change_u, change_v = new_u, new_v, cost, known, next_u, next_v
                elif trial not in (1, 2):
                    break
            motion[i, j, 0], motion[i, j, 1], compared[i, j] = u, v, count


@vector_inner
def _compare(first, second, x, y, u, v):  # type: ignore[no-untyped-def]
    """Of a patch moved by (u, v): the pixels compared, the variance of their differences, and the Gauss-Newton step."""
    place = _place(second, x, y, u, v)
    column, start = x + PATCH, np.uint64((y + PATCH) * PATCH)
    n = d = dd = p = q = pp = pq = qq = dp = dq = np.float32(0)  # sums of differences d and of slopes p, q
    for k in range(np.uint64(AREA)):
        grey, known = _sample(second, place, k)
        known *= first.known[column, start + k]
        difference = known * (grey - first.grey[column, start + k])
        across, down = known * first.across[column, start + k], known * first.down[column, start + k]
        n, d, dd, p, q = n + known, d + difference, dd + difference * difference, p + across, q + down
        pp, pq, qq = pp + across * across, pq + across * down, qq + down * down
        dp, dq = dp + difference * across, dq + difference * down
    each = ONE / max(n, ONE)
    pp, pq, qq = pp - p * p * each + ONE, pq - p * q * each, qq - q * q * each + ONE
    dp, dq, determinant = dp - d * p * each, dq - d * q * each, pp * qq - pq * pq
    return n, (dd - d * d * each) * each, (qq * dp - pq * dq) / determinant, (pp * dq - pq * dp) / determinant


@vector_kernel
def _spread(first, second, xs, ys, motion, compared, strip, sums):  # type: ignore[no-untyped-def]
    """Add the patches' weighted u, v and weights to sums (3, H, W); strip (3, H * PATCH): room for one column."""
    for i, x in enumerate(xs):
        strip[:] = 0
        for j, y in enumerate(ys):
            u, v = motion[i, j]
            place = _place(second, x, y, u, v)
            start, inside, share = np.uint64((y + PATCH) * PATCH), np.uint64(y * PATCH), compared[i, j]
            for k in range(np.uint64(AREA)):
                grey, known = _sample(second, place, k)
                difference = known * abs(grey - first.grey[x + PATCH, start + k]) + (ONE - known) * UNCOMPARED
                weight = share * first.known[x + PATCH, start + k] / max(difference, ONE)
                strip[0, inside + k] += weight * u
                strip[1, inside + k] += weight * v
                strip[2, inside + k] += weight
        for c in range(3):
            for y in range(sums.shape[1]):
                for k in range(PATCH):
                    sums[c, y, np.uint64(x + k)] += strip[c, y * PATCH + k]


@vector_inner
def _place(strips, x, y, u, v):  # type: ignore[no-untyped-def]
    """Where a moved patch lies, within the border: its strip, its first entry, and the fractions across and down."""
    columns, entries = strips.grey.shape
    at_x = min(max(np.float32(x + PATCH) + u, np.float32(0)), np.float32(columns - 2))
    at_y = min(max(np.float32(y + PATCH) + v, np.float32(0)), np.float32(entries // PATCH - PATCH - 1))
    column, row = int(at_x), int(at_y)
    return column, np.uint64(row * PATCH), at_x - np.float32(column), at_y - np.float32(row)


@vector_inner
def _sample(strips, place, k):  # type: ignore[no-untyped-def]
    """The grey level of pixel k of a moved patch, interpolated bilinearly; and whether it is known."""
    column, start, right, lower = place
    grey, above, below = strips.grey, start + k, start + k + np.uint64(PATCH)
    top = grey[column, above] + right * (grey[column + 1, above] - grey[column, above])
    bottom = grey[column, below] + right * (grey[column + 1, below] - grey[column, below])
    return top + lower * (bottom - top), strips.known[column, above]
