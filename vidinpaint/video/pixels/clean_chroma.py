"""`clean_chroma`: chroma beside a mask without the colour that leaked there from under it.

A chroma sample of a clip with subsampled chroma is made from pixels on both sides of a mask's border, so it holds some
of the colour under the mask. Luma does not, and tells which clean samples nearby are of the same surface: where luma is
alike, so is colour (Levin, Lischinski and Weiss, Colorization using optimization, 2004, equation 2). Samples whose own
pixels lie outside the mask hold so little of the colour that their chroma tells, too.
"""

from collections.abc import Sequence

import numpy as np

from vidinpaint.numerics.kernels import inner, kernel
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.simd import LANES, filled, load, store, total, where

_RADIUS = 3  # chroma samples around a leaked one that are averaged
_ROUNDS = 2  # more carried a colour all along the slit between two lines of text, over other things
_BORDER = LANES - _RADIUS - 1  # a row of them is read as one vector
_DISTANCE = 1.2  # chroma samples, standard deviation of the weights by distance
_DIFFERENCE = 0.04  # of the range of codes, standard deviation of the weights by luma and by chroma
_NEGLIGIBLE = 12  # exponent of a weight that changes no code
_LEAK = 2.5  # times the difference between clean neighbours, from which on a difference is a leak,
_SHIFT = 1.0  # or a shift towards one colour of the samples that are partly masked


def clean_chroma(
    chroma: Sequence[np.ndarray],
    luma: np.ndarray,
    leaked: np.ndarray,
    covered: np.ndarray,
    wanted: np.ndarray,
    peak: int,
) -> list[np.ndarray]:
    """The planes with means of clean samples nearby in place of the wanted ones among those that may hold a leak.

    chroma   the two planes (h, w) of one frame
    luma     float32 (h, w), mean luma of each sample's pixels outside the mask; NaN where it has none
    leaked   bool (h, w), True for samples that may hold colour from under the mask
    covered  bool (h, w), True for samples with a pixel under the mask; they are leaked, too
    wanted   bool (h, w), leaked samples to replace; the others keep their values
    peak     the largest code

    The planes stay as they are where the mask has a margin, so that there is no leak: there, the leaked samples differ
    no more from their neighbours than clean samples do from theirs.
    """
    values = np.stack([_padded(plane) for plane in chroma], dtype=np.float32)
    guide = np.concatenate([_padded(luma)[None], np.where(_padded(covered), np.float32(np.nan), values)]) / peak
    beside = dilate(leaked, 1, "square")
    outside, clean = (np.flatnonzero(_padded(each)) for each in (leaked & np.isfinite(luma), beside & ~leaked))
    replaced = _replaced(values, _padded(~leaked), guide, np.flatnonzero(_padded(wanted & leaked)))
    usual = np.abs(_differences(_replaced(values, _padded(~beside), guide, clean), values, clean)).mean()
    differences = _differences(replaced, values, outside)
    mixed = _padded(covered).take(outside)  # these hold most of a leak; a mask along the blocks has none of them
    shift = np.abs((differences[:, mixed] if mixed.any() else differences).mean(1)).max()
    if np.abs(differences).mean() < _LEAK * usual and shift < _SHIFT * usual:
        return list(chroma)
    return list(np.rint(replaced[:, _BORDER:-_BORDER, _BORDER:-_BORDER]).astype(chroma[0].dtype))


def _replaced(values: np.ndarray, known: np.ndarray, guide: np.ndarray, places: np.ndarray) -> np.ndarray:
    """The padded planes float32 (2, h, w) with means of known samples nearby at flat places; `known` is changed.

    Samples without a known one nearby are replaced in the next round, from samples replaced before; those that are
    still farther away stay as they are.
    """
    result = values.copy()
    _replace(result, known, guide, places, _BY_DISTANCE, np.empty_like(_BY_DISTANCE), np.zeros(len(places), bool))
    return result


def _differences(found: np.ndarray, values: np.ndarray, places: np.ndarray) -> np.ndarray:
    """Differences (2, n) between values and what was found at the places; half a code more, for the rounding."""
    differences = (values - found).reshape(2, -1).take(places, 1) if len(places) else np.zeros((2, 1), np.float32)
    return np.asarray(differences + np.copysign(np.float32(0.5), differences))


def _padded(plane: np.ndarray) -> np.ndarray:
    """With a border of zeros."""
    padded = np.zeros((plane.shape[0] + 2 * _BORDER, plane.shape[1] + 2 * _BORDER), plane.dtype)
    padded[_BORDER:-_BORDER, _BORDER:-_BORDER] = plane
    return padded


def _weights_by_distance() -> np.ndarray:
    """float32 (side, LANES), for the samples around one."""
    y, x = np.mgrid[-_RADIUS : _RADIUS + 1, -_RADIUS : _BORDER + 1]
    return np.asarray((x <= _RADIUS) * np.exp(-(x**2 + y**2) / (2 * _DISTANCE**2)), np.float32)


_BY_DISTANCE = _weights_by_distance()


@kernel
def _replace(values, known, guide, places, weights, unlike, done):  # type: ignore[no-untyped-def]
    for _ in range(_ROUNDS):
        for k, place in enumerate(places):
            if not done[k]:
                y, x = divmod(place, known.shape[1])
                done[k] = _take_mean(values, known, guide, y, x, weights, unlike)
        for k, place in enumerate(places):
            known[divmod(place, known.shape[1])] = done[k]


@inner
def _take_mean(values, known, guide, y, x, weights, unlike):  # type: ignore[no-untyped-def]
    """Replace one sample by the weighted mean of the known ones around it; returns whether there are any.

    unlike  room of the shape of the weights: how much each of them differs in the guide, in which NaN tells nothing
    """
    top, left, lowest = y - _RADIUS, x - _RADIUS, filled(np.inf, LANES)
    for row in range(len(weights)):
        squares = where(load(known, (top + row, left), LANES) & (load(weights, (row, 0), LANES) > 0), 0, np.inf)
        for hint in range(len(guide)):
            step = load(guide, (hint, top + row, left), LANES) - guide[hint, y, x]
            squares += max(0, step * step * (0.5 / _DIFFERENCE**2))
        store(unlike, (row, 0), squares)
        lowest = min(lowest, squares)
    least = lowest[0]
    for lane in range(LANES):
        least = min(least, lowest[lane])
    if least == np.inf:
        return False
    shares = first = second = filled(0.0, LANES)
    for row in range(len(weights)):
        weight = load(weights, (row, 0), LANES) * _falling(load(unlike, (row, 0), LANES) - least)
        first += weight * load(values, (0, top + row, left), LANES)
        second += weight * load(values, (1, top + row, left), LANES)
        shares += weight
    values[0, y, x], values[1, y, x] = total(first) / total(shares), total(second) / total(shares)
    return True


@inner
def _falling(x):  # type: ignore[no-untyped-def]
    """exp(-x) of a vector from 0 on, to 1e-4: by a series for its 64th root."""
    small = min(x, _NEGLIGIBLE) / 64
    power = 1 - small * (1 - small / 2)
    for _ in range(6):
        power *= power
    return where(x > _NEGLIGIBLE, 0, power)
