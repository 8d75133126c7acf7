"""The motion of a plane seen by a moving camera, fitted to the flow around a mask.

    u = p0 + p1 X + p2 Y + p6 X^2 + p7 X Y        v = p3 + p4 X + p5 Y + p6 X Y + p7 Y^2

with X, Y relative to the picture's centre, in units of its width (Adiv 1985, Determining three-dimensional motion and
structure from optical flow, eq. 7). Fitted by iteratively reweighted least squares, weights falling with the distance
to the mask and with the residual, so that the background nearest to the mask decides and other motions do not count.
"""

import cv2
import numpy as np

from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.median import median
from vidinpaint.numerics.threads import in_threads

MIN_GRID, SAMPLES = 5, 1200  # pixels between samples at least, and about how many there are at most
NEAR = 40.0  # pixels over which the weight falls by a factor of e
FAR_WEIGHT = 0.03  # weight far from the mask
STEPS = 8  # of reweighting
MIN_SAMPLES = 16  # samples; fewer do not determine eight parameters
ACROSS, DOWN = (0, 1, 2, 6, 7), (3, 4, 5, 6, 7)  # the parameters of u, and of v


def fit_planar(flow: np.ndarray, known: np.ndarray) -> np.ndarray:
    """float64 (P, 8): parameters of each field; all zero where there are too few samples.

    flow float32 (P, H, W, 2), known bool (P, H, W): where flow may be trusted.
    """
    return np.array(in_threads(lambda one: _fitted(*one), zip(flow, known))).reshape(-1, 8)


def _fitted(flow: np.ndarray, known: np.ndarray) -> np.ndarray:
    """float64 (8,): the parameters of one field."""
    grid = max(MIN_GRID, round(np.sqrt(known.size / SAMPLES)))
    (H, W), samples, plane = known.shape, (slice(grid // 2, None, grid),) * 2, np.zeros(8)
    rows, columns = np.nonzero(known[samples])
    if len(rows) < MIN_SAMPLES:
        return plane
    steps = cv2.distanceTransform(known[samples].astype(np.uint8), cv2.DIST_L2, 3)[rows, columns].astype(np.float64)
    weight = base = np.exp(-grid * (steps - 0.5) / NEAR) + FAR_WEIGHT
    y, x = grid // 2 + grid * rows, grid // 2 + grid * columns
    points = np.column_stack([(x - W / 2) / W, (y - H / 2) / W, flow[y, x]])
    residual = np.empty_like(weight)
    for _ in range(STEPS):
        _fit(points, weight, np.zeros((8, 8)), np.zeros(8), plane, residual)
        scale = max(0.25, 1.4826 * float(median(residual)))
        weight = base / (1 + (residual / scale) ** 2) ** 2
    return plane


def planar_fields(planes: np.ndarray, H: int, W: int) -> np.ndarray:
    """float32 (P, H, W, 2): the motion of planes float64 (P, 8) in every pixel."""
    fields = np.empty((len(planes), H, W, 2), np.float32)
    run_in_ranges(_write_fields, len(planes), planes, fields)
    return fields


@inner
def planar_motion(planes, pair, x, y, H, W):  # type: ignore[no-untyped-def]
    """(dx, dy) at a pixel, by the parameters planes[pair]."""
    unit = 1 / W
    u, v = _motion(planes[pair], (x - W / 2) * unit, (y - H / 2) * unit)
    return np.float32(u), np.float32(v)


@inner
def _motion(p, X, Y):  # type: ignore[no-untyped-def]
    perspective = p[6] * X + p[7] * Y
    return p[0] + (p[1] + perspective) * X + p[2] * Y, p[3] + p[4] * X + (p[5] + perspective) * Y


@kernel
def _write_fields(start, stop, planes, fields):  # type: ignore[no-untyped-def]
    _, H, W, _ = fields.shape
    for pair in range(start, stop):
        for y in range(H):
            for x in range(W):
                dx, dy = planar_motion(planes, pair, np.float64(x), np.float64(y), H, W)
                fields[pair, y, x, 0], fields[pair, y, x, 1] = dx, dy


@kernel
def _fit(points, weight, normal, right, plane, residual):  # type: ignore[no-untyped-def]
    """One weighted least-squares fit of a plane (8,) to points (N, 4) of X, Y, u, v; residual (N,) in pixels.

    normal (8, 8), right (8,): zero at the start, room for the normal equations
    """
    for k in range(len(points)):
        X, Y, u, v = points[k]
        for factors, places, value in (((1.0, X, Y, X * X, X * Y), ACROSS, u), ((1.0, X, Y, X * Y, Y * Y), DOWN, v)):
            for a in range(5):
                right[places[a]] += weight[k] * factors[a] * value
                for b in range(a + 1):
                    normal[places[a], places[b]] += weight[k] * factors[a] * factors[b]
    _solve(normal, right, plane)
    for k in range(len(points)):
        u, v = _motion(plane, points[k, 0], points[k, 1])
        residual[k] = np.sqrt((u - points[k, 2]) ** 2 + (v - points[k, 3]) ** 2)


@inner
def _solve(lower, right, solution):  # type: ignore[no-untyped-def]
    """Cholesky solution of a small symmetric system given by its lower triangle, with a trace of damping; in place."""
    n = len(right)
    for a in range(n):
        for b in range(a + 1):
            total = lower[a, b] + (1e-6 if a == b else 0.0)
            for k in range(b):
                total -= lower[a, k] * lower[b, k]
            lower[a, b] = np.sqrt(max(total, 1e-12)) if a == b else total / lower[b, b]
    for a in range(n):
        total = right[a]
        for k in range(a):
            total -= lower[a, k] * right[k]
        right[a] = total / lower[a, a]
    for a in range(n - 1, -1, -1):
        total = right[a]
        for k in range(a + 1, n):
            total -= lower[k, a] * solution[k]
        solution[a] = total / lower[a, a]
