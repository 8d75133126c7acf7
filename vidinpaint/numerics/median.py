"""`median`: that of NumPy without its checks, and five times as fast; `robust_deviation` for kernels."""

import cv2
import numpy as np

from vidinpaint.numerics.kernels import kernel, run_in_ranges, vector_inner

PRECISION = 2**-10  # relative, of the median that `robust_deviation` looks for
FEW = 64  # pictures, up to which sorting whole rows is faster than a search in each pixel


def median(values: np.ndarray) -> np.ndarray:
    """The median over the first axis of (N, ...), N > 0, all finite."""
    middle = len(values) // 2
    if values.ndim == 3 and values.dtype == np.float32 and len(values) <= FEW:
        median_of_known(ordered := values.copy(), np.zeros(values.shape, bool))
        return np.asarray((ordered[middle] + ordered[-1 - middle]) / 2)
    ordered = np.partition(values.T.copy(), middle)  # for one place, along rows, NumPy uses vector instructions
    high = ordered[..., middle].T
    return np.asarray(high if len(values) % 2 else (ordered[..., :middle].max(-1).T + high) / 2)


def median_of_known(values: np.ndarray, unknown: np.ndarray) -> np.ndarray:
    """float32 (H, W): the median over the first axis of what is known, -1 where nothing is; the values are sorted.

    values float32 (T, H, W), at least 0; unknown bool (T, H, W)
    """
    typical = np.zeros(unknown.shape[1:], np.float32)
    run_in_ranges(_median, len(typical), values, unknown, typical)
    return typical


def median_of_views(views: np.ndarray, chosen: np.ndarray, otherwise: np.ndarray) -> np.ndarray:
    """float32 (H, W, 3): that of pictures (n, H, W, 3) where they are chosen, bool (n, H, W); or another picture."""
    used = chosen.any((1, 2))
    if not used.any():
        return otherwise
    rows, unused = (int(used.sum()), len(otherwise), -1), (~chosen[used]).view(np.uint8).reshape(-1, chosen.shape[2])
    values = views[used].astype(np.float32, copy=False).reshape(rows)
    typical = median_of_known(values, cv2.merge([unused] * 3).reshape(rows) > 0).reshape(otherwise.shape)
    return np.where(typical < 0, otherwise, typical)


@kernel
def _median(start, stop, values, unknown, typical):  # type: ignore[no-untyped-def]
    """The values are sorted in place, whole rows at a time and without branches, as vector instructions need it."""
    T, _, W = unknown.shape
    for y in range(start, stop):
        counts = typical[y]
        for t in range(T):
            new = values[t, y]
            for x in range(W):
                new[x] = np.float32(np.inf) if unknown[t, y, x] else new[x]
                counts[x] += np.float32(not unknown[t, y, x])
            for earlier in range(t):
                old = values[earlier, y]
                for x in range(W):
                    old[x], new[x] = min(old[x], new[x]), max(old[x], new[x])
        for x in range(W):
            typical[y, x] = values[int(counts[x]) // 2, y, x] if counts[x] else np.float32(-1)


@vector_inner
def robust_deviation(sizes, least):  # type: ignore[no-untyped-def]
    """For kernels: the standard deviation by the median of absolute errors (N,), to 0.1 %; at least `least` > 0.

    Found by bisection: counting is done by vector instructions, and sorting is not.
    """
    low, high = 0.0, np.inf
    limit = least / 1.4826
    while high - low > PRECISION * low:
        above = 0
        for k in range(len(sizes)):
            above += sizes[k] > limit
        low, high = (limit, high) if 2 * above > len(sizes) else (low, limit)
        if low == 0:
            break
        limit = min(2 * low, (low + high) / 2)
    return 1.4826 * high
