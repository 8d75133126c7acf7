"""Smooth interpolation: values under a mask from the values around it.

`push_pull` gives a quick smooth guess (Gortler et al. 1996, The Lumigraph, section 3.4.2: pull known values down a
pyramid of averages, push them up into the gaps). `smooth_interpolation` relaxes every level on the way up towards
Laplace's equation (cascadic multigrid, Bornemann and Deuflhard 1996; successive over-relaxation, Young 1954).
"""

import numpy as np

from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.morphology import bounding_box

SWEEPS = (16, 20, 20, 30)
"""Relaxation sweeps from the finest level on: as near to the solution as 100 sweeps on the finest alone."""
OMEGA = np.float32(1.6)  # of successive over-relaxation
ROUGH = (4, 6, 10, 20)
"""Fewer sweeps, for results of which single pixels matter little."""
MIN_SIDE = 2  # pixels: the pyramid ends at a field with a side of this length
CHANNELS = 4  # that are interpolated together, at most: loops over so few are unrolled
AROUND = 2  # known pixels around the unknown ones that are read


def push_pull(field: np.ndarray, known: np.ndarray) -> np.ndarray:
    """Interpolate the unknown pixels of one field by a pyramid of averages.

    field (H, W, C) float32, known (H, W) bool; returns a new (H, W, C) float32, equal to field where known.
    The result is zero if nothing is known.
    """
    values = np.array(field, np.float32, order="C")
    _interpolate_one(values, np.ascontiguousarray(~known), ())
    return values


def smooth_interpolation(fields: np.ndarray, unknown: np.ndarray, sweeps: tuple[int, ...] = SWEEPS) -> np.ndarray:
    """Solve Laplace's equation on the unknown pixels of every field, approximately: by default to 3e-4 of their range.

    fields (T, H, W, C) float32, unknown (T, H, W) bool; returns a new array, equal to fields where known. Neighbours
    outside the picture are left out (Neumann border). A field of which nothing is known becomes zero.
    sweeps: relaxation sweeps per level, from the finest on; `ROUGH` is quicker. Default: `SWEEPS`
    """
    values = np.array(fields, np.float32, order="C")
    interpolate_in_place(values, unknown, sweeps)
    return values


def interpolate_in_place(fields: np.ndarray, unknown: np.ndarray, sweeps: tuple[int, ...] = SWEEPS) -> None:
    """As `smooth_interpolation`, without a copy."""
    run_in_ranges(_interpolate_range, len(fields), fields, unknown, sweeps)


def _interpolate_range(start: int, stop: int, values: np.ndarray, unknown: np.ndarray, sweeps: tuple[int, ...]) -> None:
    for t in range(start, stop):
        _interpolate_one(values[t], unknown[t], sweeps)


def _interpolate_one(values: np.ndarray, unknown: np.ndarray, sweeps: tuple[int, ...]) -> None:
    """Interpolate a field in place, inside the bounding box of its unknown pixels."""
    box = bounding_box(unknown)
    if not box:
        return
    region = box.expanded(AROUND, AROUND, *unknown.shape[::-1]).slices
    height, width = unknown[region].shape
    hidden = np.empty((2 * height + height.bit_length(), width), bool)
    hidden[:height] = unknown[region]
    places = np.empty((box.area if sweeps else 0, 2), np.uint32)
    for first in range(0, values.shape[2], CHANNELS):
        channels = values[*region, first : first + CHANNELS]
        pyramid = np.empty((*hidden.shape, channels.shape[2]), np.float32)
        pyramid[:height] = channels
        _cascade(pyramid, hidden, height, np.array(sweeps, np.int64), places)
        channels[:] = pyramid[:height]


@kernel
def _cascade(pyramid, hidden, height, sweeps, places):  # type: ignore[no-untyped-def]
    """Down a pyramid of averages of what is known, and up again, relaxing the finest `len(sweeps)` levels.

    pyramid (rows, W, C), hidden (rows, W): each level begins below the last; the first `height` rows are given.
    """
    width, level, top, has_gaps = hidden.shape[1], 0, 0, True
    H, W = height, width
    while min(H, W) > MIN_SIDE and has_gaps:
        has_gaps = _halve(pyramid[top:], hidden[top:], H, W)
        level, top, H, W = level + 1, top + H, (H + 1) // 2, (W + 1) // 2
    _fill_with_mean(pyramid[top:], hidden[top:], H, W)
    for finer in range(level - 1, -1, -1):
        H, W = -(-height >> finer), -(-width >> finer)
        top -= H
        count = _enlarge(pyramid[top:], hidden[top:], H, W, places)
        if finer < len(sweeps):
            _relax(pyramid[top:], H, W, places[:count], sweeps[finer])


@inner
def _halve(field, hidden, H, W):  # type: ignore[no-untyped-def]
    """Write the means over the known pixels of 2 x 2 blocks below a level; returns whether a block has none."""
    has_gaps, zero = False, np.float32(0)
    for j in range((H + 1) // 2):
        top, bottom, row = np.uint64(2 * j), np.uint64(min(2 * j + 1, H - 1)), np.uint64(H + j)
        for i in range((W + 1) // 2):
            left, right = np.uint64(2 * i), np.uint64(min(2 * i + 1, W - 1))
            p, q, r, s = hidden[top, left], hidden[top, right], hidden[bottom, left], hidden[bottom, right]
            count = 4 - p - q - r - s
            hidden[row, i] = count == 0
            has_gaps |= count == 0
            for c in range(min(field.shape[2], CHANNELS)):
                total = (zero if p else field[top, left, c]) + (zero if q else field[top, right, c])
                total += (zero if r else field[bottom, left, c]) + (zero if s else field[bottom, right, c])
                field[row, i, c] = total / np.float32(max(count, 1))
    return has_gaps


@inner
def _fill_with_mean(field, hidden, H, W):  # type: ignore[no-untyped-def]
    """Set the hidden pixels of the smallest level to the mean of the others, or to zero if there are none."""
    for c in range(field.shape[2]):
        total, count = np.float32(0), 0
        for y in range(H):
            for x in range(W):
                if not hidden[y, x]:
                    total, count = total + field[y, x, c], count + 1
        for y in range(H):
            for x in range(W):
                if hidden[y, x]:
                    field[y, x, c] = total / np.float32(max(count, 1))


@inner
def _enlarge(field, hidden, H, W, places):  # type: ignore[no-untyped-def]
    """Interpolate the hidden pixels bilinearly from the level below; list them as (y, x) if there is room; how many."""
    near, far, count = np.float32(0.75), np.float32(0.25), 0
    for y in range(H):
        j, other_j = np.uint64(H + y // 2), np.uint64(H + min(max(y // 2 + (1 if y % 2 else -1), 0), (H - 1) // 2))
        for x in range(W):
            if hidden[y, x]:
                i, other_i = np.uint64(x // 2), np.uint64(min(max(x // 2 + (1 if x % 2 else -1), 0), (W - 1) // 2))
                for c in range(min(field.shape[2], CHANNELS)):
                    upper = near * field[j, i, c] + far * field[j, other_i, c]
                    lower = near * field[other_j, i, c] + far * field[other_j, other_i, c]
                    field[y, x, c] = near * upper + far * lower
                if count < len(places):
                    places[count, 0], places[count, 1] = y, x
                    count += 1
    return count


@inner
def _relax(field, H, W, places, sweeps):  # type: ignore[no-untyped-def]
    """Relax the listed pixels, in alternating order; a neighbour outside of the level is the pixel itself."""
    for sweep in range(sweeps):
        for entry in range(len(places)):
            k = np.uint64(entry if sweep % 2 == 0 else len(places) - 1 - entry)
            y, x = places[k, 0], places[k, 1]
            above, below = np.uint64(y - (y > 0)), np.uint64(y + (y < H - 1))
            left, right = np.uint64(x - (x > 0)), np.uint64(x + (x < W - 1))
            factor = OMEGA / np.float32(np.int32(below - above + right - left))
            for c in range(min(field.shape[2], CHANNELS)):
                own = field[y, x, c]
                upright = field[above, x, c] + field[below, x, c] - np.float32(4) * own
                field[y, x, c] = own + factor * (upright + (field[y, left, c] + field[y, right, c]))
