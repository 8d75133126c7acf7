"""`shifts_of`: the lattice on which a mark is repeated all over the frame, by the autocorrelation of its strokes."""

from functools import partial
from itertools import combinations

import cv2
import numpy as np

from vidinpaint.numerics.parabola import vertex

NEAREST = 24  # pixels between two copies, at least
BROAD = 4.0  # pixels; what is broader than strokes does not tell a shift
LEAST_PIXELS = 900  # of all copies together
TRIED = 10  # peaks of which two are taken to span the lattice
SLANT = 0.25  # sine of the angle between these two, at least
ALIKE = 0.25  # correlation over all shifts of a lattice, at least; marks had .35 and more
OTHERS = 1.2  # copies that show a pixel, too, in the mean: marks had 1.36 and more, the best of 1,343 photos 1.02
STRIPED = 0.6  # correlation at shifts of half to all of `NEAREST`, at most
LEAST_PEAK = 0.02  # of the sum of products without a shift; less is chance
REACH = 2  # pixels by which copies may lie beside the lattice


def shifts_of(pixels: np.ndarray) -> np.ndarray:
    """float64 (N, 2): x and y of all shifts that lay copies on one another, with (0, 0); none if it is not repeated.

    pixels  bool (h, w), those that surely belong to a mark, or float32 (h, w), -1 to 1, its dark and bright ones.
            Copies may be missing, and other things be there
    """
    none, size = np.zeros((0, 2)), np.array(pixels.shape[::-1])
    if np.abs(pixels.astype(np.float32)).sum() < LEAST_PIXELS:
        return none
    product, energy = _autocorrelation(pixels)
    if _is_striped(product):
        return none
    nearby = cv2.dilate(product, np.ones((2 * REACH + 1,) * 2, np.uint8))

    def total(values: np.ndarray, shifts: np.ndarray) -> float:
        x, y = (shifts[shifts.any(1)].round().astype(int) + size - 1).T
        return float(values[y, x].sum())

    gain = partial(total, nearby - ALIKE * energy)  # the greater, the more copies a lattice holds
    bases = (np.array(pair) for pair in combinations(_peaks(product), 2))
    best = max((_lattice(basis, size) for basis in bases if _spans(basis)), key=gain, default=none)
    if gain(best) <= 0 or total(nearby, best) < OTHERS * product.max():
        return none
    return np.array([_measured(product, energy, shift) for shift in best])


def _autocorrelation(pixels: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """float32 (2 h - 1, 2 w - 1) each, with no shift in the middle: the sum of products, and the most it could be."""
    values = pixels.astype(np.float32)
    strokes = cv2.GaussianBlur(values, (0, 0), 0.8) - cv2.GaussianBlur(values, (0, 0), BROAD)
    height, width = pixels.shape
    size = cv2.getOptimalDFTSize(2 * height), cv2.getOptimalDFTSize(2 * width)
    own, squares, frame = (np.fft.rfft2(one, size) for one in (strokes, strokes**2, np.ones_like(strokes)))
    product, overlap = (
        np.roll(np.fft.irfft2(one, size), (height - 1, width - 1), (0, 1))[: 2 * height - 1, : 2 * width - 1]
        for one in (own * own.conj(), squares * frame.conj())
    )
    return product.astype(np.float32), np.sqrt(np.maximum(overlap * overlap[::-1, ::-1], 0), dtype=np.float32)


def _is_striped(product: np.ndarray) -> bool:
    """Whether a short shift fits nearly as well as none: planks, blinds and fine meshes are regular, but no marks."""
    ring = np.zeros(product.shape, np.uint8)
    cv2.circle(ring, (product.shape[1] // 2, len(product) // 2), 3 * NEAREST // 4, 1, NEAREST // 2)
    return bool(cv2.minMaxLoc(product, ring)[1] > STRIPED * product.max())


def _peaks(product: np.ndarray) -> list[np.ndarray]:
    """The `TRIED` highest shifts x, y; only one of two opposite ones."""
    highest = cv2.dilate(product, np.ones((2 * NEAREST + 1,) * 2, np.uint8))
    is_peak = np.pad(((product == highest) & (product > 0))[1:-1, 1:-1], 1)
    places = np.flatnonzero(is_peak.ravel()[: product.size // 2])
    rows, columns = np.unravel_index(places[np.argsort(-product.ravel()[places], kind="stable")], product.shape)
    return [_shift_at(product, x, y) for x, y in zip(columns[:TRIED], rows[:TRIED])]


def _spans(basis: np.ndarray) -> bool:
    return bool(abs(np.linalg.det(basis)) > SLANT * np.linalg.norm(basis, axis=1).prod())


def _lattice(basis: np.ndarray, size: np.ndarray) -> np.ndarray:
    """float64 (N, 2): all whole multiples of two shifts, float64 (2, 2), and their sums, within a width and height."""
    across, down = np.ceil(size @ np.abs(np.linalg.inv(basis))).astype(int)
    shifts = np.mgrid[-across : across + 1, -down : down + 1].reshape(2, -1).T @ basis
    return np.asarray(shifts[(np.abs(shifts) < size - REACH - 3).all(1)])


def _measured(product: np.ndarray, energy: np.ndarray, shift: np.ndarray) -> np.ndarray:
    """The peak near a shift of the lattice, if it is clear: errors add up, and copies may be placed at whole pixels."""
    middle = np.array(product.shape[::-1]) // 2
    left, top = shift.round().astype(int) + middle - REACH
    _, most, _, (x, y) = cv2.minMaxLoc(product[top : top + 2 * REACH + 1, left : left + 2 * REACH + 1])
    is_clear = most > max(ALIKE * energy[top + y, left + x], LEAST_PEAK * energy[*middle[::-1]])
    return _shift_at(product, left + x, top + y) if is_clear else shift


def _shift_at(product: np.ndarray, x: int, y: int) -> np.ndarray:
    """The shift x, y of a peak, between pixels."""
    place = x + vertex(*product[y, x - 1 : x + 2]), y + vertex(*product[y - 1 : y + 2, x])
    return np.asarray(np.array(place) - np.array(product.shape[::-1]) // 2)
