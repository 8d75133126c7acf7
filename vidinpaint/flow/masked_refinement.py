"""Variational refinement of flow, with a data term only where both frames are known.

The energy is that of Kroeger et al. 2016, Fast Optical Flow using Dense Inverse Search, section 2.3 (after Brox et al.
2004): robust constancy of grey levels and of their gradients, and total variation of the flow. Under a mask only the
last remains, which continues the flow with its edges. Pictures are held as one long row, with a border between their
rows, so that every loop is compiled to vector instructions.
"""

import numpy as np

from vidinpaint.numerics.kernels import squared, vector_inner, vector_kernel
from vidinpaint.numerics.lane_warping import cell_at, lanes_from, store_from, value_at
from vidinpaint.numerics.simd import LANES, gather

SMOOTHNESS, GREY, GRADIENT = np.float32(20), np.float32(5), np.float32(10)  # weights of the terms
SWEEPS = 10  # of relaxation, in each round; an even number
OMEGA = np.float32(1.6)  # of over-relaxation
FLAT, TINY = np.float32(0.01), np.float32(1e-6)  # added to squared gradients, and under square roots
SLOPING = np.float32(3e-4)  # squared slope of the flow up to which it is continued evenly, and not in steps
ONE = np.float32(1)
BORDER = 2  # pixels, as far as second derivatives reach
PIECE = 2048  # pixels by which the sweeps advance at a time
PAGE, LINE = 1024, 16  # numbers in a page of memory, and in a line of the cache
DERIVATIVES = ((0, 12, 0), (1, 12, 1), (3, 0, 0), (4, 0, 1), (5, 1, 1), (6, 2, 0), (7, 2, 1))
"""x, y, xx, xy, yy, xt, yt: the plane of each, the plane that it is taken of, and whether downwards."""


def refined_where_known(
    first: np.ndarray, second: np.ndarray, known: np.ndarray, second_known: np.ndarray, flow: np.ndarray, rounds: int
) -> np.ndarray:
    """Flow float32 (H, W, 2) from `first` to `second` after `rounds` of reweighting; a new array.

    first, second float32 (H, W) in 0..255; known, second_known float32 (H, W), 1 or 0.
    """
    room, result = np.zeros((24, *_room_for(*first.shape)), np.float32), np.array(flow, order="C")
    _refine_in_place((first, second, known, second_known), result, room, room.reshape(len(room), -1), rounds)
    return result


def _room_for(height: int, width: int) -> tuple[int, int]:
    """Rows and columns of a plane. Planes a whole number of pages apart push each other out of the processor's cache.

    That took three times as long, and happened at a quarter of 432 x 240.
    """
    rows, columns = height + 2 * BORDER, width + 2 * BORDER
    return rows + ((rows * columns + LINE) % (PAGE // 2) < 2 * LINE), columns


@vector_kernel
def _refine_in_place(pictures, flow, room, planes, rounds):  # type: ignore[no-untyped-def]
    """The arrays room (24, rows, columns) and planes (24, N) are the same zeros: all arrays of `_refine`."""
    _compare(pictures, flow, room[12], room[2], room[0])
    compared, (H, W, _) = room[0], flow.shape
    for y in range(H):
        for x in range(W):
            j, i = y + BORDER, x + BORDER
            beside = compared[j - 1, i] * compared[j + 1, i] * compared[j, i - 1] * compared[j, i + 1]
            room[8, j, i], room[9, j, i] = compared[j, i] * beside, ONE
            for c in range(2):
                room[10 + c, j, i] = room[20 + c, j, i] = flow[y, x, c]
    _refine(planes[:13], planes[13:20], planes[20:22], planes[22:], np.uint64(room.shape[2]), rounds)
    for y in range(H):
        for x in range(W):
            flow[y, x, 0], flow[y, x, 1] = room[20, y + BORDER, x + BORDER], room[21, y + BORDER, x + BORDER]


@vector_inner
def _compare(pictures, flow, mean, difference, compared):  # type: ignore[no-untyped-def]
    """Of two pictures along the flow, with a border that repeats the edge; compared: 1 where both are known."""
    first, second, known, other = pictures
    H, W = first.shape
    for j in range(H + 2 * BORDER):
        for i in range(0, W + 2 * BORDER, LANES):
            x, y = max(lanes_from(i - BORDER, W), 0), min(max(j - BORDER, 0), H - 1)
            (u, v), (own,) = gather(flow, (y, 0, 0), x, 2), gather(first, (y, 0), x, 1)
            cell = cell_at(x + u, y + v, H, W)
            moved = value_at(second, cell)
            store_from(mean[j], i, (own + moved) * 0.5)
            store_from(difference[j], i, moved - own)
            store_from(compared[j], i, gather(known, (y, 0), x, 1)[0] * (value_at(other, cell) > 0.99))


@vector_inner
def _refine(given, system, flow, other, row, rounds):  # type: ignore[no-untyped-def]
    """Refine flow (2, N) in place; system (7, N), other (2, N): room; row: entries from one row to the next.

    given (13, N): eight derivatives, of which only that over time is known yet; where data is known; where the picture
    is; the flow at which the two pictures were compared; and their mean
    """
    for target, source, down in DERIVATIVES:
        _slope(given[source], given[target], row if down else np.uint64(1))
    for _ in range(rounds):
        _weigh_links(given[9], flow[0], flow[1], system[5], system[6], row)
        _weigh_data(given, flow, system, row)
        _sweep(system, flow, other, np.int64(row))


@vector_inner
def _slope(values, slope, step):  # type: ignore[no-untyped-def]
    """Differences over two pixels: with twice the slope, a step goes half of the way, which is safer."""
    for k in range(step, np.uint64(len(values)) - step):
        slope[k] = values[k + step] - values[k - step]


@vector_inner
def _weigh_links(inside, u, v, right, below, row):  # type: ignore[no-untyped-def]
    """Weights of the smoothness between each pixel and the next one across and down; 0 to the border."""
    for k in range(row, np.uint64(len(u)) - row):
        a, b = k + np.uint64(1), k + row
        across, down = squared(u[a] - u[k]) + squared(v[a] - v[k]), squared(u[b] - u[k]) + squared(v[b] - v[k])
        weight = SMOOTHNESS * inside[k] / np.sqrt(inside[a] * across + inside[b] * down + SLOPING)
        right[k], below[k] = weight * inside[a], weight * inside[b]


@vector_inner
def _weigh_data(given, flow, system, row):  # type: ignore[no-untyped-def]
    """system[:3]: the inverse of each pixel's symmetric matrix, with its links; system[3:5]: the right-hand side."""
    for k in range(row, np.uint64(flow.shape[1]) - row):
        x, y, t = given[0, k], given[1, k], given[2, k]  # derivatives of the grey level
        xx, xy, yy, xt, yt = given[3, k], given[4, k], given[5, k], given[6, k], given[7, k]
        known, u, v = given[8, k], given[10, k], given[11, k]
        du, dv = flow[0, k] - u, flow[1, k] - v
        p, q, r = ONE / (x * x + y * y + FLAT), ONE / (xx * xx + xy * xy + FLAT), ONE / (xy * xy + yy * yy + FLAT)
        p *= known * GREY / np.sqrt(p * squared(t + x * du + y * dv) + TINY)
        both = (
            known * GRADIENT / np.sqrt(q * squared(xt + xx * du + xy * dv) + r * squared(yt + xy * du + yy * dv) + TINY)
        )
        q, r = q * both, r * both
        a, c = p * x * x + q * xx * xx + r * xy * xy + FLAT, p * y * y + q * xy * xy + r * yy * yy + FLAT
        b = p * x * y + q * xx * xy + r * xy * yy
        system[3, k] = a * u + b * v - p * t * x - q * xx * xt - r * xy * yt
        system[4, k] = b * u + c * v - p * t * y - q * xy * xt - r * yy * yt
        links = system[5, k] + system[5, k - np.uint64(1)] + system[6, k] + system[6, k - row]
        a, c = a + links, c + links
        inverse = ONE / (a * c - b * b)
        system[0, k], system[1, k], system[2, k] = c * inverse, -b * inverse, a * inverse


@vector_inner
def _sweep(system, flow, other, row):  # type: ignore[no-untyped-def]
    """All sweeps move down together, each a row behind the one before: so what they read is still in the cache."""
    end = flow.shape[1] - row
    for front in range(row, end + SWEEPS * row, PIECE):
        for sweep in range(SWEEPS):
            first = front - sweep * row
            start, stop = np.uint64(max(first, row)), np.uint64(min(max(first + PIECE, 0), end))
            _relax(system, flow, other, start, stop, np.uint64(row), OMEGA if sweep else ONE)
            flow, other = other, flow


@vector_inner
def _relax(system, flow, older, start, stop, row, omega):  # type: ignore[no-untyped-def]
    """One sweep from `flow` into `older`: red-black over-relaxation, with both colours done in every sweep."""
    for k in range(start, stop):
        left, right, above, below = k - np.uint64(1), k + np.uint64(1), k - row, k + row
        a, b, c, d = system[5, left], system[5, k], system[6, above], system[6, k]
        u = system[3, k] + a * flow[0, left] + b * flow[0, right] + c * flow[0, above] + d * flow[0, below]
        v = system[4, k] + a * flow[1, left] + b * flow[1, right] + c * flow[1, above] + d * flow[1, below]
        older[0, k] += omega * (system[0, k] * u + system[1, k] * v - older[0, k])
        older[1, k] += omega * (system[1, k] * u + system[2, k] * v - older[1, k])
