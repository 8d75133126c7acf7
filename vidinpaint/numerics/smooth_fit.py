"""`smooth_fit`: a smooth surface through weighted values, which goes on through gaps.

Penalised least squares in a basis of cosines, in which the penalty on bending is diagonal (Garcia 2010, Robust
smoothing of gridded data in one and higher dimensions with missing values). Only the longest waves are used, so that
the equations are few, and can be solved directly. The surface is level at the border of the picture.
"""

from functools import cache
from typing import NamedTuple

import numpy as np

HALF_WAVE = 10  # pixels, of the shortest wave
RIDGE = 1e-6  # draws to zero what no value tells


class _Waves(NamedTuple):
    """n cosines along one side: values float32 (side, n), products of any two (side, n * n), radians a pixel (n,)."""

    values: np.ndarray
    products: np.ndarray
    frequencies: np.ndarray


def smooth_fit(values: np.ndarray, weight: np.ndarray, length: float) -> np.ndarray:
    """float32 (h, w, C), like the values.

    weight  float32 (h, w), 0 or more; all 0 gives 0
    length  pixels: under even weights, a wave of 2 pi times this keeps half of its height
    """
    down, across = map(_waves, weight.shape)
    m, n = len(down.frequencies), len(across.frequencies)
    weight = weight / max(weight.sum(), np.float32(RIDGE))
    normal = (down.products.T @ weight @ across.products).reshape(m, m, n, n).swapaxes(1, 2).reshape(m * n, m * n)
    bending = (length**2 * np.add.outer(down.frequencies**2, across.frequencies**2)) ** 2
    right = down.values.T @ (np.moveaxis(values, 2, 0) * weight) @ across.values
    heights = np.linalg.solve(normal + np.diag(bending.ravel() + RIDGE), right.reshape(-1, m * n).T)
    return np.dstack(down.values @ heights.T.reshape(-1, m, n).astype(np.float32) @ across.values.T)


@cache
def _waves(side: int) -> _Waves:
    frequencies = np.pi * np.arange(side // HALF_WAVE + 2) / side
    values = np.cos(np.outer(np.arange(side) + 0.5, frequencies)) * np.where(frequencies, np.sqrt(2), 1)
    products = (values[:, :, None] * values[:, None]).reshape(side, -1)
    return _Waves(values.astype(np.float32), products.astype(np.float32), frequencies)
