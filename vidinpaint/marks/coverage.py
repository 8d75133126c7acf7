"""How far each layer of a mark covers each pixel: fully inside, in part at soft edges."""

import numpy as np

from vidinpaint.marks.layers import Layer
from vidinpaint.marks.segmentation import without_specks
from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.morphology import dilate

SOLID = 0.6
"""Total coverage of what is inside a mark, with its neighbours."""
_PLAIN = 0.4  # total coverage that thin lines reach, and vague differences do not
_EDGE = 3  # pixels: how far soft edges reach from what is covered mostly

_LUMA = np.array([0.299, 0.587, 0.114])
_CHROMA = 0.3  # weight beside luma: at the edges of a mark, chroma of half the resolution is blurred
_TO_YUV = np.stack(
    [np.sqrt(3) * _LUMA, _CHROMA * (np.array([0, 0, 1]) - _LUMA), _CHROMA * (np.array([1, 0, 0]) - _LUMA)], axis=1
).astype(np.float32)
_SOLID = 0.04  # standard deviation of the total coverage inside a mark from 1
_ROUNDING = 2 * NOISE  # by which a frame may be beyond
_MOST = 1.05  # a coverage of more than all is an error of the layer's opacity


def cover(
    observed: np.ndarray,
    expected: np.ndarray,
    error: np.ndarray,
    frames: float,
    solid: np.ndarray,
    prior: np.ndarray,
    spread: np.ndarray,
    layers: list[Layer],
) -> tuple[np.ndarray, np.ndarray]:
    """The coverage of n pixels by one or two layers, and its covariance.

    observed, expected  float32 (T, n, 3): the frames, and the background that is predicted
    error               float32 (n,): mean square error of the prediction
    frames              how many of the frames differ
    solid               bool (n,): inside the mark, where the coverages sum up to 1
    prior               float32 (n, K): the coverages that are expected
    spread              float32 (n, K): their standard deviation

    Returns float32 (n, K) and float32 (n, K, K). Least squares on J - B = sum of c a (C - B) over time and channels
    (luma and weighted chroma), with coverages that are not negative and sum up to 1 at most. The covariance grows with
    what they leave unexplained: an edge of the background looks like a mark until something passes before it.
    """
    count, weight = len(layers), frames / len(observed) / error
    effects = [layer.opacity * (layer.colour - expected) @ _TO_YUV for layer in layers]
    difference = (observed - expected) @ _TO_YUV
    matrix = np.empty((len(error), count, count))
    right = np.empty((len(error), count))
    bonus = solid / _SOLID**2
    for i, effect in enumerate(effects):
        right[:, i] = weight * np.einsum("tnc,tnc->n", effect, difference) + bonus
        for k in range(count):
            matrix[:, i, k] = weight * np.einsum("tnc,tnc->n", effect, effects[k]) + bonus
        right[:, i] += prior[:, i] / spread[:, i] ** 2
        matrix[:, i, i] += 1 / spread[:, i] ** 2
    coverage = np.linalg.solve(matrix, right[..., None])[..., 0]
    for i in range(count if count > 1 else 0):  # where one is negative, the other one alone
        other = 1 - i
        alone = right[:, other] / matrix[:, other, other]
        negative = coverage[:, i] < 0
        coverage[negative, other] = alone[negative]
        coverage[negative, i] = 0
    coverage = np.maximum(coverage, 0)
    total = np.maximum(coverage.sum(axis=1, keepdims=True), 1e-6)
    coverage *= np.minimum(1, _MOST / total)
    coverage *= _possible(observed, coverage, layers)[:, None]
    left = difference - sum(effect * part[:, None] for effect, part in zip(effects, coverage.T))
    misfit = np.einsum("tnc,tnc->n", left, left) / (observed.shape[0] * observed.shape[2] * error)
    covariance = np.linalg.inv(matrix) * np.maximum(misfit, 1)[:, None, None]
    return coverage.astype(np.float32), covariance.astype(np.float32)


def _possible(observed: np.ndarray, coverage: np.ndarray, layers: list[Layer]) -> np.ndarray:
    """(n,): 1, or less where the background would be darker than black, or brighter than white, in some frame."""
    light, shade = (
        coverage @ np.stack([layer.opacity * part for layer, part in zip(layers, parts)])
        for parts in ([layer.colour for layer in layers], [1 - layer.colour for layer in layers])
    )
    darkest, brightest = observed.min(axis=0) + _ROUNDING, 1 - observed.max(axis=0) + _ROUNDING
    most = np.minimum(darkest / np.maximum(light, 1e-6), brightest / np.maximum(shade, 1e-6)).min(axis=1)
    return np.minimum(most, 1)


def near_letters(total: np.ndarray) -> np.ndarray:
    """bool (h, w): as far as soft edges reach around plainly covered pixels; total: by all layers, float32 (h, w)."""
    return dilate(without_specks(total > _PLAIN), _EDGE)
