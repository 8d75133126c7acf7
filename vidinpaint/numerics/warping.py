"""Reading fields and pictures between pixels: bilinear, cubic, and whether the pixels around are known.

Positions are (x, y) in pixels, (0, 0) the centre of the first pixel. These are the innermost loops of the project;
they are compiled into the kernels that call them. Their indices are unsigned, for which Numba does not test whether
they count from the end.
"""

import numpy as np

from vidinpaint.numerics.kernels import inner
from vidinpaint.numerics.simd import any_of, load, part, prefetch

AHEAD = 3
"""Rows below a position that are prefetched. The rows of a mask are too short for the processor to foresee what is read
next, and it spent half of its time waiting for the memory."""
_CUBIC = np.array([[0, 2, 0, 0], [-1, 0, 1, 0], [2, -5, 4, -1], [-1, 3, -3, 1]], np.float32) / 2  # by powers of p


@inner
def corner(position, size):  # type: ignore[no-untyped-def]
    """The pixel before a position along one axis, such that the next one exists too (for size >= 2)."""
    return np.uint32(np.int32(min(position, np.float32(max(size - 2, 0)))))


@inner
def _along(position, size):  # type: ignore[no-untyped-def]
    """The pixels before and after a position along one axis, and how far it is from the first."""
    before = corner(position, size)
    return before, np.uint32(before + np.uint32(size > 1)), np.float32(position - np.float32(np.int32(before)))


@inner
def bilinear(field, x, y):  # type: ignore[no-untyped-def]
    """field (H, W) at (x, y), which must be inside."""
    H, W = field.shape
    (x0, x1, p), (y0, y1, q) = _along(x, W), _along(y, H)
    one = np.float32(1)
    top = (one - p) * field[y0, x0] + p * field[y0, x1]
    bottom = (one - p) * field[y1, x0] + p * field[y1, x1]
    return (one - q) * top + q * bottom


@inner
def around(x, y, H, W):  # type: ignore[no-untyped-def]
    """The four pixels around (x, y), as x0, y0, x1, y1, and their weights in reading order."""
    (x0, x1, p), (y0, y1, q) = _along(x, W), _along(y, H)
    one = np.float32(1)
    a, b, c, d = (one - p) * (one - q), p * (one - q), (one - p) * q, p * q
    return x0, y0, x1, y1, a, b, c, d


@inner
def all_known(mask, x, y):  # type: ignore[no-untyped-def]
    """Whether none of the 2 x 2 pixels around (x, y) is in the mask."""
    x0, y0, x1, y1, _, _, _, _ = around(x, y, *mask.shape)
    return not (mask[y0, x0] | mask[y0, x1] | mask[y1, x0] | mask[y1, x1])


@inner
def cubic_weights(p):  # type: ignore[no-untyped-def]
    """A vector: the weights of the four pixels around a fraction p (Keys 1981, a = -0.5)."""
    return (load(_CUBIC, (0, 0), 4) + p * load(_CUBIC, (1, 0), 4)) + p * p * (
        load(_CUBIC, (2, 0), 4) + p * load(_CUBIC, (3, 0), 4)
    )


@inner
def bilinear_colour(picture, x, y):  # type: ignore[no-untyped-def]
    """A vector of 3: picture (H, W, 3) at (x, y)."""
    x0, y0, x1, y1, a, b, c, d = around(x, y, picture.shape[0], picture.shape[1])
    upper = a * load(picture, (y0, x0, 0), 3) + b * load(picture, (y0, x1, 0), 3)
    return upper + c * load(picture, (y1, x0, 0), 3) + d * load(picture, (y1, x1, 0), 3)


@inner
def sample_colour(picture, mask, x, y):  # type: ignore[no-untyped-def]
    """A vector of 3: picture (H, W, 3) at (x, y); cubic where its 4 x 4 pixels are known, else bilinear."""
    H, W, _ = picture.shape
    left, top = int(x) - 1, int(y) - 1
    prefetch(picture, (top + 2 + AHEAD, left, 0))
    prefetch(mask, (top + 2 + AHEAD, left))
    if 0 <= left < W - 3 and 0 <= top < H - 3:
        columns, rows = cubic_weights(x - np.floor(x)), cubic_weights(y - np.floor(y))
        line, hidden = rows[0] * load(picture, (top, left, 0), 12), load(mask, (top, left), 4)
        for j in range(1, 4):
            line += rows[j] * load(picture, (top + j, left, 0), 12)
            hidden |= load(mask, (top + j, left), 4)
        if not any_of(hidden):
            first_two = columns[0] * part(line, 0, 3) + columns[1] * part(line, 3, 6)
            return first_two + (columns[2] * part(line, 6, 9) + columns[3] * part(line, 9, 12))
    return bilinear_colour(picture, x, y)
