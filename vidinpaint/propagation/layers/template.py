"""`Template`: the colours of some points of a thing, by which it is found in other frames while it is partly hidden.

A search over shifts, then an affine fit of the points that are visible. Source: Baker and Matthews 2004, Lucas-Kanade
20 Years On, section 2, with robust weights.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.numerics.affine import mapped, translation, values_at
from vidinpaint.numerics.kernels import kernel, read_only

UNLIKE = 38.0  # levels of 255 from which on colours are just different: errors are shares of it
FIRST_ERROR, HIDDEN_ERROR, MOST_ERROR = 0.2, 0.2, 0.6  # of a point at first; added for a hidden one; the sum at most
FAR_ERROR = 0.04  # added at the edge of the search
OUTLIER = 0.3  # error at which a point has a quarter of its weight in the fit
AGEING = 0.02  # added to it for each frame in which the thing was not found, or it would rather stay hidden
ROUNDS = 3
DEFORMED, SHIFTED = 6000.0, 0.3  # squared levels that it costs to double the size, and to move by a pixel
LEARNING, FORGETTING = 0.25, 0.3  # share by which colours and errors follow each frame
ASIDE = 10  # pixels by which a thing is shifted to see how well it would match by chance
MIN_VISIBLE = 25  # points
CROSS = np.array([(1, 0), (0, 1), (-1, 0), (0, -1)])[:, None]


class Match(NamedTuple):
    """pose: the map from the template to the frame; seen: its visible share; error: 1 if no better than chance."""

    pose: np.ndarray
    seen: float
    error: float


class Template:
    """Of points float64 (N, 2) around (0, 0), with colours (N, 3) in 0..255.

    Its methods take a frame uint8 (H, W, 3), and where that is visible, bool (H, W). Points that have matched badly
    count less: they lie on a limb, or on the ground.
    """

    def __init__(self, points: np.ndarray, colours: np.ndarray) -> None:
        self._points, self._colours = points, colours.astype(np.float64)
        self._errors, self._ages = np.full(len(points), FIRST_ERROR), np.ones(len(points))

    def find(self, frame: np.ndarray, visible: np.ndarray, guess: np.ndarray, radius: int, gap: int) -> Match:
        """The best match within so many pixels of a pose, after a gap of so many frames without one."""
        weights = np.exp(-3 * self._errors)
        weights /= weights.sum()
        pose = self._fitted(frame, visible, self._searched(frame, visible, guess, radius, weights, gap), weights)
        places = mapped(pose, self._points)
        weights *= values_at(visible, places)
        if np.count_nonzero(weights) < MIN_VISIBLE:
            return Match(pose, 0, 1)
        here, aside = (_errors(values_at(frame, each) - self._colours) for each in (places, places + ASIDE * CROSS))
        return Match(pose, weights.sum(), (here @ weights + 1e-6) / (aside.mean(0) @ weights + 1e-6))

    def learn(self, frame: np.ndarray, visible: np.ndarray, pose: np.ndarray, elapsed: int) -> None:
        """Follow the looks of the thing, so many frames after the last time; most where they were long hidden."""
        places = mapped(pose, self._points)
        seen, difference = values_at(visible, places), values_at(frame, places) - self._colours
        self._ages += elapsed - 1
        self._colours += (seen * (1 - (1 - LEARNING) ** self._ages))[:, None] * difference
        self._errors += seen * FORGETTING * (_errors(difference) - self._errors)
        self._ages = np.where(seen, 1, self._ages + 1)

    def _searched(
        self, frame: np.ndarray, visible: np.ndarray, guess: np.ndarray, radius: int, weights: np.ndarray, gap: int
    ) -> np.ndarray:
        squares, places = np.linspace(-1, 1, 2 * radius + 1) ** 2, np.rint(mapped(guess, self._points)).astype(np.int64)
        costs, hidden = (
            FAR_ERROR * np.add.outer(squares, squares),
            min(weights @ self._errors + HIDDEN_ERROR + AGEING * gap, MOST_ERROR),
        )
        _add_errors(read_only(frame), read_only(visible), places - radius, self._colours, weights, hidden, costs)
        down, across = divmod(int(costs.argmin()), len(costs))
        return np.asarray(translation(across - radius, down - radius) @ guess)

    def _fitted(self, frame: np.ndarray, visible: np.ndarray, start: np.ndarray, weights: np.ndarray) -> np.ndarray:
        pose, change = start.copy(), np.zeros(6)
        basis = np.column_stack([self._points, np.ones(len(weights))])
        stiffness = np.tile([DEFORMED, DEFORMED, SHIFTED], 2)
        for _ in range(ROUNDS):
            places = mapped(pose, self._points)
            difference, around = values_at(frame, places) - self._colours, values_at(frame, places + CROSS) / 2
            slopes = np.einsum("anc,nb->abnc", around[:2] - around[2:], basis).reshape(6, -1)
            trust = weights * values_at(visible, places) / (1 + (_errors(difference) / OUTLIER) ** 2) ** 2
            weighted = slopes * trust.repeat(3)
            gradient = weighted @ difference.ravel() + stiffness * change
            change -= np.linalg.solve(weighted @ slopes.T + np.diag(stiffness), gradient)
            pose[:2] = start[:2] + change.reshape(2, 3)
        return pose


def _errors(differences: np.ndarray) -> np.ndarray:
    """(...) in [0, 1] of differences of colours (..., 3)."""
    return np.asarray(np.minimum(np.abs(differences) @ np.full(3, 1 / (3 * UNLIKE)), 1))


@kernel
def _add_errors(frame, visible, corners, colours, weights, hidden, costs):  # type: ignore[no-untyped-def]
    """To costs (S, S): the `_errors` at each shift from the corners, less that of a hidden point."""
    height, width = visible.shape
    for k in range(len(corners)):
        left, top = corners[k]
        red, green, blue = colours[k]
        for y in range(max(top, 0), min(top + len(costs), height)):
            for x in range(max(left, 0), min(left + len(costs), width)):
                if visible[y, x]:
                    difference = abs(frame[y, x, 0] - red) + abs(frame[y, x, 1] - green) + abs(frame[y, x, 2] - blue)
                    costs[y - top, x - left] += weights[k] * (min(difference / (3 * UNLIKE), 1.0) - hidden)
