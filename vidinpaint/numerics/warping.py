"""Reading fields and pictures between pixels: bilinear, cubic, and whether the pixels around are known.

Positions are (x, y) in pixels, (0, 0) the centre of the first pixel. These are the innermost loops of the project;
they are compiled into the kernels that call them. Their indices are unsigned, for which Numba does not test whether
they count from the end.
"""

import numpy as np

from vidinpaint.numerics.kernels import inner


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
def bilinear_vector(field, x, y):  # type: ignore[no-untyped-def]
    """The two components of field (H, W, 2) at (x, y)."""
    H, W, _ = field.shape
    x0, y0, x1, y1, a, b, c, d = around(x, y, H, W)
    dx = a * field[y0, x0, 0] + b * field[y0, x1, 0] + c * field[y1, x0, 0] + d * field[y1, x1, 0]
    dy = a * field[y0, x0, 1] + b * field[y0, x1, 1] + c * field[y1, x0, 1] + d * field[y1, x1, 1]
    return dx, dy


@inner
def on_grid(position, size, step):  # type: ignore[no-untyped-def]
    """Position of a pixel, along one axis, on a grid of `size` samples of `step` pixels each; clipped to the grid."""
    if step == 1:
        return position
    half = np.float32(0.5)
    return min(max((position + half) / np.float32(step) - half, np.float32(0)), np.float32(size - 1))


@inner
def bilinear_hop(field, value, x, y):  # type: ignore[no-untyped-def]
    """The two components of field (H, W, 2), and value (H, W), at (x, y)."""
    H, W = value.shape
    x0, y0, x1, y1, a, b, c, d = around(x, y, H, W)
    dx = a * field[y0, x0, 0] + b * field[y0, x1, 0] + c * field[y1, x0, 0] + d * field[y1, x1, 0]
    dy = a * field[y0, x0, 1] + b * field[y0, x1, 1] + c * field[y1, x0, 1] + d * field[y1, x1, 1]
    average = a * value[y0, x0] + b * value[y0, x1] + c * value[y1, x0] + d * value[y1, x1]
    return dx, dy, average


@inner
def all_known(mask, x, y):  # type: ignore[no-untyped-def]
    """Whether none of the 2 x 2 pixels around (x, y) is in the mask."""
    x0, y0, x1, y1, _, _, _, _ = around(x, y, *mask.shape)
    return not (mask[y0, x0] | mask[y0, x1] | mask[y1, x0] | mask[y1, x1])


@inner
def cubic_weights(p):  # type: ignore[no-untyped-def]
    """Weights of the four pixels around a fraction p (Keys 1981, a = -0.5)."""
    a = np.float32(-0.5)
    p2 = p * p
    p3 = p2 * p
    return (
        a * (p3 - np.float32(2) * p2 + p),
        (a + np.float32(2)) * p3 - (a + np.float32(3)) * p2 + np.float32(1),
        -(a + np.float32(2)) * p3 + (np.float32(2) * a + np.float32(3)) * p2 - a * p,
        -a * (p3 - p2),
    )


@inner
def bilinear_colour(picture, x, y, colour):  # type: ignore[no-untyped-def]
    """Write picture (H, W, 3) at (x, y) into colour (3,)."""
    H, W, _ = picture.shape
    x0, y0, x1, y1, a, b, c, d = around(x, y, H, W)
    for k in range(3):
        colour[k] = a * picture[y0, x0, k] + b * picture[y0, x1, k] + c * picture[y1, x0, k] + d * picture[y1, x1, k]


@inner
def sample_colour(picture, mask, x, y, colour):  # type: ignore[no-untyped-def]
    """Write picture (H, W, 3) at (x, y) into colour (3,): cubic where its 4 x 4 pixels are known, else bilinear."""
    H, W, _ = picture.shape
    (x0, _, p), (y0, _, q) = _along(x, W), _along(y, H)
    if 1 <= x0 < W - 2 and 1 <= y0 < H - 2:
        columns, rows = cubic_weights(p), cubic_weights(q)
        red, green, blue, hidden = np.float32(0), np.float32(0), np.float32(0), False
        for j in range(4):
            line_red, line_green, line_blue = np.float32(0), np.float32(0), np.float32(0)
            for i in range(4):
                row, column = np.uint64(y0 - 1 + j), np.uint64(x0 - 1 + i)
                hidden |= mask[row, column]
                line_red += columns[i] * picture[row, column, 0]
                line_green += columns[i] * picture[row, column, 1]
                line_blue += columns[i] * picture[row, column, 2]
            red += rows[j] * line_red
            green += rows[j] * line_green
            blue += rows[j] * line_blue
        if not hidden:
            colour[0], colour[1], colour[2] = red, green, blue
            return
    bilinear_colour(picture, x, y, colour)
