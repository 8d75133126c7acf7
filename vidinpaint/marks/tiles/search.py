"""`find_lattice`: whether something is repeated all over a picture, by the autocorrelation of its fine detail.

Detail is measured against that around it, so that faint letters on plain ground count as much as clutter. Copies of a
mark are alike to the pixel, as things of a scene hardly ever are: they make sharp peaks, even where they are so faint
that the correlation is only a few hundredths.
"""

from dataclasses import replace
from itertools import combinations

import cv2
import numpy as np

from vidinpaint.marks.tiles.lattice import Lattice, shortest
from vidinpaint.numerics.parabola import vertex

FINEST, BROADEST, AROUND = 0.6, 2.0, 3.0  # pixels: sigmas between which detail lies, and of what it is measured against
NOISE = 2 / 255  # detail that is not magnified
NEAREST = 24  # pixels between two copies, at least
SPREAD, APART = 41, 13  # pixels: sides of the squares in which the autocorrelation's deviation is taken, and one peak
PEAK, CHANCE = 5.0, 3.0  # standard deviations: of a peak, and up to which a shift speaks against a lattice
TRIED = 10  # peaks of which two are taken to span the lattice
SLANT = 0.25  # sine of the angle between these two, at least
REACH, FITS = 1.2, 3  # pixels by which a peak may lie beside the lattice; and times that this is fitted to its peaks
EVIDENT = 5.0  # see `_evidence`
WORD = 6.0  # pixels: sigma of the places at which copies are compared
UNLIKE, ALTERNATING = 0.15, 0.3  # see `_unshared`
HALVES = [[2, 0], [0, 1]], [[1, 0], [0, 2]], [[1, 1], [1, -1]]  # the three ways to take every second copy


def find_lattice(luma: np.ndarray) -> Lattice | None:
    """That of a picture float32 (h, w) in [0, 1], with strokes of up to some ten pixels; None if nothing is repeated.

    Copies may be missing, and other things be there.
    """
    detail = detail_of(luma)
    product = _autocorrelation(detail)
    product -= _blurred(product, BROADEST)
    clarity = product / np.sqrt(np.maximum(cv2.blur(product**2, (SPREAD, SPREAD)), 1e-6))
    peaks, heights = _peaks(clarity, product)
    bases = (shortest(np.array(pair)) for pair in combinations(peaks[:TRIED], 2) if _spans(np.array(pair)))
    wide = (basis for basis in bases if np.linalg.norm(basis[0]) > NEAREST)
    lattices = (Lattice(_fitted(basis, peaks, heights), *luma.shape) for basis in wide)
    best = max(lattices, key=lambda lattice: _evidence(lattice, clarity), default=None)
    return _of_equal_copies(best, detail) if best and _evidence(best, clarity) > EVIDENT else None


def detail_of(luma: np.ndarray) -> np.ndarray:
    """float32 (h, w): the fine detail of a picture, in standard deviations of that around it."""
    detail = _blurred(luma, FINEST) - _blurred(luma, BROADEST)
    return np.asarray(detail / np.sqrt(_blurred(detail**2, AROUND) + NOISE**2))


def _blurred(picture: np.ndarray, sigma: float) -> np.ndarray:
    return cv2.GaussianBlur(picture, (0, 0), sigma)


def _autocorrelation(picture: np.ndarray) -> np.ndarray:
    """float32 (2 h - 1, 2 w - 1), with no shift in the middle: the sums of products."""
    height, width = picture.shape
    size = cv2.getOptimalDFTSize(2 * height), cv2.getOptimalDFTSize(2 * width)
    product = np.fft.irfft2(np.abs(np.fft.rfft2(picture, size)) ** 2, size).astype(np.float32)
    return np.roll(product, (height - 1, width - 1), (0, 1))[: 2 * height - 1, : 2 * width - 1]


def _peaks(clarity: np.ndarray, product: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """The clear shifts x, y, float64 (N, 2), the strongest first, and their clarity; only one of two opposite ones."""
    middle = np.array(clarity.shape[::-1]) // 2
    is_peak = (clarity == cv2.dilate(clarity, np.ones((APART, APART), np.uint8))) & (clarity > PEAK)
    places = np.argwhere(is_peak[1 : middle[1] + 1, 1:-1])[:, ::-1] + 1
    places = places[np.linalg.norm(places - middle, axis=1) > NEAREST]
    x, y = places[np.argsort(-(clarity * product)[*places.T[::-1]], kind="stable")].T
    exact = [(i + vertex(*clarity[j, i - 1 : i + 2]), j + vertex(*clarity[j - 1 : j + 2, i])) for i, j in zip(x, y)]
    return np.reshape(exact, (-1, 2)) - middle, clarity[y, x]


def _spans(basis: np.ndarray) -> bool:
    return bool(abs(np.linalg.det(basis)) > SLANT * np.linalg.norm(basis, axis=1).prod())


def _fitted(basis: np.ndarray, peaks: np.ndarray, weights: np.ndarray) -> np.ndarray:
    """By least squares to the peaks near its shifts: errors add up from copy to copy."""
    for _ in range(FITS):
        steps = (peaks @ np.linalg.inv(basis)).round()
        near = (weights * (np.linalg.norm(peaks - steps @ basis, axis=1) < REACH))[:, None]
        fitted, _, rank, _ = np.linalg.lstsq(near * steps, near * peaks)
        basis = fitted if rank == 2 else basis
    return basis


def _evidence(lattice: Lattice, clarity: np.ndarray) -> float:
    """The sum over all shifts of their clarity beyond `CHANCE`, each times the share of the frame that overlaps."""
    shifts = lattice.shifts(lattice.size - 1)
    shifts = shifts[shifts.any(1)]
    found = clarity[*(shifts.round().astype(int) + lattice.size - 1).T[::-1]]
    return float((found - CHANCE) @ (1 - np.abs(shifts) / lattice.size).prod(1))


def _of_equal_copies(lattice: Lattice, detail: np.ndarray) -> Lattice:
    """Every second copy, if the others differ: a grid has words in half of its meshes, or two words take turns."""

    def sums(half: Lattice, offset: np.ndarray | float) -> np.ndarray:
        return np.asarray(
            sum(inside * np.stack([inside, tile, tile**2]) for tile, inside in half.tiles(detail, offset))
        )

    halves = (replace(lattice, basis=shortest(half @ lattice.basis)) for half in np.array(HALVES))
    offsets = lattice.basis[[0, 1, 0]]
    shares = {half: _unshared(sums(half, 0), sums(half, offset)) for half, offset in zip(halves, offsets)}
    half = max(shares, key=shares.__getitem__)
    return half if shares[half] > ALTERNATING else lattice


def _unshared(own: np.ndarray, others: np.ndarray) -> float:
    """Which share of what some copies have in common the others lack, in that their covariance is `UNLIKE` times less.

    own, others  float32 (3, h, w): the number of copies, and the sums of their detail and of its squares
    """
    (count, total, squares), (other_count, other_total, _) = own, others
    within = _blurred(total**2 - squares, WORD) / np.maximum(_blurred(count * (count - 1), WORD), 1)
    between = _blurred(total * other_total, WORD) / np.maximum(_blurred(count * other_count, WORD), 1)
    return float(np.average(between < UNLIKE * within, weights=np.maximum(within, 1e-6) ** 2))
