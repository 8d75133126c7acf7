"""`white_noise`: computed from the numbers of frame, row and column, so that any part of it can be made alone."""

import numpy as np

from vidinpaint.numerics.kernels import kernel, run_in_ranges


def white_noise(first: int, corner: tuple[int, int], shape: tuple[int, ...], seed: int) -> np.ndarray:
    """float64 of a shape (T, H, W, C): nearly normal, mean 0, variance 1.

    first, corner  absolute number of its first frame, and row and column of its first pixel, from -1 on
    """
    white = np.empty(shape)
    run_in_ranges(_white_noise, shape[1], np.uint64(seed), first, *corner, white)
    return white


@kernel
def _white_noise(start, stop, seed, first, top, left, white):  # type: ignore[no-untyped-def]
    """For the rows start to stop, four uniform numbers from one hash are summed (Steele et al. 2014, SplitMix64)."""
    T, _, W, C = white.shape
    for t in range(T):
        for y in range(start, stop):
            for x in range(W):
                for c in range(C):
                    state = seed + np.uint64(first + t) * np.uint64(0x9E3779B97F4A7C15)
                    state += np.uint64(top + y + 1) * np.uint64(0xD1B54A32D192ED03)
                    state += np.uint64(left + x + 1) * np.uint64(0xABC98388FB8FAC03)
                    state += np.uint64(c + 1) * np.uint64(0x8CB92BA72F3D8DD7)
                    for _ in range(2):
                        state = (state ^ (state >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
                        state = (state ^ (state >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
                        state = state ^ (state >> np.uint64(31))
                    total = 0.0
                    for k in range(4):
                        total += np.float64((state >> np.uint64(16 * k)) & np.uint64(0xFFFF)) / 65536.0
                    white[t, y, x, c] = (total - 2.0 + 2.0 / 65536.0) * np.sqrt(3.0)
