"""`clean_chroma`: chroma beside a mask without the colour that leaked there from under it.

A chroma sample of a clip with subsampled chroma is made from pixels on both sides of a mask's border, so it holds some
of the colour under the mask. Luma does not, and tells which clean samples nearby are of the same surface: where luma is
alike, so is colour (Levin, Lischinski and Weiss, Colorization using optimization, 2004, equation 2). Samples whose own
pixels lie outside the mask hold so little of the colour that their chroma tells, too.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.numerics.kernels import kernel

_RADIUS = 3  # chroma samples around a leaked one that are averaged
_DISTANCE = 1.2  # chroma samples, standard deviation of the weights by distance
_DIFFERENCE = 0.04  # of the range of codes, standard deviation of the weights by luma and by chroma
_NEGLIGIBLE = 12  # exponent of a weight that changes no code
_LEAK = 2.5  # times the difference between clean neighbours, from which on a difference is a leak,
_SHIFT = 2.0  # or a shift of all samples towards one colour


def clean_chroma(
    chroma: Sequence[np.ndarray],
    luma: np.ndarray,
    leaked: np.ndarray,
    covered: np.ndarray,
    wanted: np.ndarray,
    peak: int,
) -> list[np.ndarray]:
    """The planes with means of clean samples nearby in place of the wanted ones among those that may hold a leak.

    chroma   planes (h, w) of one frame
    luma     float32 (h, w), mean luma of each sample's pixels outside the mask; NaN where it has none
    leaked   bool (h, w), True for samples that may hold colour from under the mask
    covered  bool (h, w), True for samples with a pixel under the mask; they are leaked, too
    wanted   bool (h, w), leaked samples to replace; the others keep their values
    peak     the largest code

    The planes stay as they are where the mask has a margin, so that there is no leak: there, the leaked samples differ
    no more from their neighbours than clean samples do from theirs.
    """
    hints = [luma, *(np.where(covered, np.float32(np.nan), plane) for plane in chroma)]
    guide = _padded(np.stack(hints) / np.float32(peak), np.nan)
    values = _padded(np.stack(chroma).astype(np.float32), 0)
    shifted = np.argwhere(wanted & leaked) + _RADIUS
    replaced = _replaced(values, _padded(~leaked, False), guide, shifted)
    beside = cv2.dilate(leaked.astype(np.uint8), np.ones((3, 3), np.uint8)) > 0
    clean = np.argwhere(beside & ~leaked) + _RADIUS
    expected = _replaced(values, _padded(~beside, False), guide, clean)
    outside = np.argwhere(leaked & np.isfinite(luma)) + _RADIUS
    usual = np.abs(_differences(expected, values, clean)).mean()
    differences = _differences(replaced, values, outside)
    if np.abs(differences).mean() < _LEAK * usual and np.abs(differences.mean(1)).max() < _SHIFT * usual:
        return list(chroma)
    inside = (slice(_RADIUS, -_RADIUS), slice(_RADIUS, -_RADIUS))
    return [np.rint(found[inside]).astype(plane.dtype) for found, plane in zip(replaced, chroma)]


def _replaced(values: np.ndarray, known: np.ndarray, guide: np.ndarray, places: np.ndarray) -> np.ndarray:
    """The padded planes float32 (planes, h, w) with means of known samples nearby at the places int (n, 2).

    Samples without a known one nearby are replaced later, from samples replaced before; if nothing is known, nothing is
    replaced.
    """
    result, known, left = values.copy(), known.copy(), np.ascontiguousarray(places)  # one layout: compiled once
    while len(left):
        means = np.full((len(left), len(values)), np.nan, np.float32)
        _find_means(result, known, guide, left, _WEIGHTS, np.empty_like(_WEIGHTS), means)
        near = np.isfinite(means[:, 0])
        if not near.any():
            break
        rows, columns = left[near].T
        result[:, rows, columns] = means[near].T
        known[rows, columns] = True
        left = left[~near]
    return result


def _differences(found: np.ndarray, values: np.ndarray, places: np.ndarray) -> np.ndarray:
    """Differences (planes, n) between values and what was found at the places; half a code more, for the rounding."""
    rows, columns = places.T
    differences = (values - found)[:, rows, columns] if len(places) else np.zeros((len(values), 1), np.float32)
    return np.asarray(differences + np.copysign(np.float32(0.5), differences))


def _padded(values: np.ndarray, constant: float) -> np.ndarray:
    """With _RADIUS more samples on all sides of the last two axes."""
    return np.pad(values, [(0, 0)] * (values.ndim - 2) + [(_RADIUS, _RADIUS)] * 2, constant_values=constant)


def _weights_by_distance() -> np.ndarray:
    """float32 (side, side), for the samples around one."""
    y, x = np.mgrid[-_RADIUS : _RADIUS + 1, -_RADIUS : _RADIUS + 1]
    return np.asarray(np.exp(-(x**2 + y**2) / (2 * _DISTANCE**2)).astype(np.float32))


_WEIGHTS = _weights_by_distance()


@kernel
def _find_means(values, known, guide, places, weights, unlike, means):  # type: ignore[no-untyped-def]
    """Weighted means (n, planes) of the known samples around each place; left as they are where there is none.

    unlike  (side, side), scratch: how much each sample differs from the place, in the guide; NaN there tells nothing
    """
    side = len(weights)
    for place in range(len(places)):
        top, left = places[place, 0] - side // 2, places[place, 1] - side // 2
        least = np.float32(np.inf)
        for y in range(side):
            for x in range(side):
                unlike[y, x] = np.inf
                if not known[top + y, left + x]:
                    continue
                total = np.float32(0)
                for hint in range(len(guide)):
                    step = guide[hint, top + y, left + x] - guide[hint, places[place, 0], places[place, 1]]
                    if not np.isnan(step):
                        total += step * step
                unlike[y, x] = total / np.float32(2 * _DIFFERENCE**2)
                least = min(least, unlike[y, x])
        if least == np.inf:
            continue
        total = np.float32(0)
        means[place] = 0
        for y in range(side):
            for x in range(side):
                if unlike[y, x] - least > _NEGLIGIBLE:
                    continue
                weight = weights[y, x] * np.exp(least - unlike[y, x])  # most alike: weight by distance
                total += weight
                for plane in range(len(values)):
                    means[place, plane] += weight * values[plane, top + y, left + x]
        for plane in range(len(values)):
            means[place, plane] /= total
