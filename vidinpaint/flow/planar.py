"""The motion of a plane seen by a moving camera, fitted to the flow around a mask.

    u = p0 + p1 X + p2 Y + p6 X^2 + p7 X Y        v = p3 + p4 X + p5 Y + p6 X Y + p7 Y^2

with X, Y relative to the picture's centre, in units of its width (Adiv 1985, Determining three-dimensional motion and
structure from optical flow, eq. 7). Fitted by iteratively reweighted least squares, weights falling with the distance
to the mask and with the residual, so that the background nearest to the mask decides and other motions do not count.
"""

import cv2
import numpy as np

from vidinpaint.numerics.cholesky import dot, solve_symmetric
from vidinpaint.numerics.kernels import inner, kernel, read_only, run_in_ranges, squared, vector_inner, vector_kernel
from vidinpaint.numerics.median import robust_deviation
from vidinpaint.numerics.threads import in_threads

MIN_GRID, SAMPLES = 5, 1200  # pixels between samples at least, and about how many there are at most
NEAR = 40.0  # pixels over which the weight falls by a factor of e
FAR_WEIGHT = 0.03  # weight far from the mask
MIN_SCALE = 0.25  # pixels: residuals below it count fully
STEPS = 8  # of reweighting
MIN_SAMPLES = 16  # samples; fewer do not determine eight parameters
EQUATIONS = ((0, 1, 2, 6, 7), (0, 1, 2, 3, 4), 6), ((3, 4, 5, 6, 7), (0, 1, 2, 4, 5), 7)
"""Of u and of v: their parameters, the terms that these multiply, and the term that is their sum; see `_fit`."""
DAMPING = 1e-6


def fit_planar(flow: np.ndarray, known: np.ndarray) -> np.ndarray:
    """float64 (P, 8): parameters of each field; all zero where there are too few samples.

    flow float32 (P, H, W, 2), known bool (P, H, W): where flow may be trusted.
    """
    return np.array(in_threads(lambda one: fitted_plane(*one), zip(flow, known))).reshape(-1, 8)


def fitted_plane(flow: np.ndarray, known: np.ndarray) -> np.ndarray:
    """float64 (8,): the parameters of one field; see `fit_planar`."""
    grid = max(MIN_GRID, round(np.sqrt(known.size / SAMPLES)))
    sampled, plane = known[grid // 2 :: grid, grid // 2 :: grid].astype(np.uint8), np.zeros((1, 8))
    if (count := np.count_nonzero(sampled)) >= MIN_SAMPLES:
        steps = cv2.distanceTransform(sampled, cv2.DIST_L2, 3)
        _fit_robustly(read_only(flow), grid, steps, np.zeros((12, count)), np.empty((8, 8)), plane)
    return np.asarray(plane[0])


def planar_part(field: np.ndarray, known: np.ndarray, shape: tuple[int, ...]) -> np.ndarray:
    """float32 (*shape, 2): the motion of the plane that fits one field, in its pixels; see `fit_planar`."""
    return np.asarray(planar_fields(fitted_plane(field, known)[None], *shape)[0])


def planar_fields(planes: np.ndarray, H: int, W: int) -> np.ndarray:
    """float32 (P, H, W, 2): the motion of planes float64 (P, 8) in every pixel."""
    fields = np.empty((len(planes), H, W, 2), np.float32)
    run_in_ranges(_write_fields, len(planes), planes, fields.reshape(-1, H, 2 * W))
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
    """Along a row, both components are polynomials of X: so the loop is compiled to vector instructions."""
    H, W = fields.shape[1], fields.shape[2] // 2
    unit, middle = np.float32(1 / W), np.float32(W / 2)
    for pair in range(start, stop):
        p = planes[pair]
        for y in range(H):
            Y, row = (y - H / 2) / W, fields[pair, y]
            u0, v0 = _motion(p, 0.0, Y)
            u1, u2, v1 = np.float32(p[1] + p[7] * Y), np.float32(p[6]), np.float32(p[4] + p[6] * Y)
            for x in range(W):
                X = (np.float32(x) - middle) * unit
                row[2 * x], row[2 * x + 1] = np.float32(u0) + (u1 + u2 * X) * X, np.float32(v0) + v1 * X


@vector_kernel
def _fit_robustly(flow, grid, steps, room, normal, plane):  # type: ignore[no-untyped-def]
    """Fit a plane (1, 8) to the N samples that are some `steps` away from unknown ones; room (12, N): zeros."""
    (H, W, _), terms, base, residual, k = flow.shape, room[:8], room[8], room[9], 0
    for row in range(steps.shape[0]):
        for column in range(steps.shape[1]):
            if steps[row, column] > 0:
                y, x = grid // 2 + grid * row, grid // 2 + grid * column
                X, Y, u, v = (x - W / 2) / W, (y - H / 2) / W, np.float64(flow[y, x, 0]), np.float64(flow[y, x, 1])
                for number, term in enumerate((1.0, X, Y, X * X, X * Y, Y * Y, u, v)):
                    terms[number, k] = term
                base[k] = np.exp(-grid * (steps[row, column] - 0.5) / NEAR) + FAR_WEIGHT
                k += 1
    for _ in range(STEPS):
        _fit(terms, base, robust_deviation(residual, MIN_SCALE), room[10:], normal, plane, residual)


@vector_inner
def _fit(terms, base, scale, room, normal, plane, residual):  # type: ignore[no-untyped-def]
    """One weighted least-squares fit of a plane (1, 8) to N points; residual (N,) in pixels.

    terms     (8, N): 1, X, Y, X X, X Y, Y Y, u, v
    base      (N,): the weights, which fall where the residual of the last fit is large against the scale
    room      (2, N)
    normal    (8, 8): room for the normal equations
    """
    weight, term, count = room[0], room[1], len(base)
    for a in range(8):
        plane[0, a] = 0
        for b in range(8):
            normal[a, b] = DAMPING * (a == b)
    for k in range(count):
        weight[k] = base[k] / squared(1 + squared(residual[k] / scale))
    for places, factors, value in EQUATIONS:
        for a in range(5):
            for k in range(count):
                term[k] = weight[k] * terms[factors[a], k]
            plane[0, places[a]] += dot(term, terms[value])
            for b in range(a + 1):
                normal[places[a], places[b]] += dot(term, terms[factors[b]])
    solve_symmetric(normal, plane)
    for k in range(count):
        u, v = _motion(plane[0], terms[1, k], terms[2, k])
        residual[k] = np.sqrt(squared(u - terms[6, k]) + squared(v - terms[7, k]))
