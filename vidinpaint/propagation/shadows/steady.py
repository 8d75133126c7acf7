"""`steady_shadow`: a shadow of any shape, which it keeps while it moves with the object.

The changes of the ground are linear equations for the logarithm of its gain on a grid that moves with the masks; they
are solved by iteratively reweighted least squares. The idea of separating what is steady from what changes is that of
Weiss 2001, Deriving intrinsic images from image sequences.
"""

from collections.abc import Iterator

import cv2
import numpy as np

from vidinpaint.numerics.cholesky import solve_symmetric
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.morphology import centre_of_mass, dilate, parts_at
from vidinpaint.propagation.shadows.ground_changes import GroundChanges
from vidinpaint.propagation.shadows.shadow_model import ShadowModel

CELL, MAX_NODES = 4.0, 1000  # pixels between the nodes of the grid, at least, and about how many there are at most
SMOOTHNESS, SPARSITY = 10.0, 1.0  # cost of the total variation of the logarithm, and of the logarithm itself
ROUNDS = 5
PARTS = 4  # dark ones, of which one is taken for the shadow


def steady_shadow(changes: GroundChanges, masks: np.ndarray) -> ShadowModel:
    """The one that fits best, bound to the centre of the masks bool (T, H, W)."""
    centres = np.array([centre_of_mass(mask) if mask.any() else (0, 0) for mask in masks], np.float64)
    grid = _Grid(changes.before - centres[changes.frame], changes.after - centres[changes.frame + 1])
    logarithm = _shadow_alone(_solved(grid, changes), grid, changes)
    darkest = float(logarithm.mean(-1).min())
    return ShadowModel(grid.change(logarithm), darkest, lambda t: grid.in_frame(logarithm, centres[t], masks.shape[1:]))


class _Grid:
    """Nodes around the object, between which values (rows, columns, 3) are interpolated bilinearly.

    nodes, shares  int64 and float64 (N, 8): the change of a point is the sum of the values of these nodes, so weighted
    """

    def __init__(self, before: np.ndarray, after: np.ndarray) -> None:
        """before, after: float64 (N, 2), the places of points in two frames, from the centres of the masks."""
        self._corner = before.min(0)
        extent = before.max(0) - self._corner
        self._cell = max(CELL, float(np.sqrt(extent.prod() / MAX_NODES)))
        self._size = (extent / self._cell).astype(int) + 2
        self.shape = int(self._size[1]), int(self._size[0])
        (left, left_shares), (entered, entered_shares) = self._around(before), self._around(after)
        self.nodes, self.shares = np.hstack([left, entered]), np.hstack([-left_shares, entered_shares])

    def _around(self, points: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        places = np.clip((points - self._corner) / self._cell, 0, self._size - 1.001)
        (x, y), (column, row) = np.modf(places.T)
        columns = self.shape[1]
        nodes = (row * columns + column).astype(np.int64)[:, None] + [0, 1, columns, columns + 1]
        return nodes, np.stack([(1 - x) * (1 - y), x * (1 - y), (1 - x) * y, x * y], 1)

    def change(self, values: np.ndarray) -> np.ndarray:
        """float64 (N,): by how much the mean of the colours changes at each point."""
        return np.asarray(np.einsum("nk,nk->n", values.mean(-1).ravel()[self.nodes], self.shares))

    def in_frame(self, values: np.ndarray, centre: np.ndarray, shape: tuple[int, ...]) -> np.ndarray:
        """float32 (H, W, 3): the values around a mask with this centre, 0 farther away."""
        placed = np.column_stack([self._cell * np.eye(2), centre + self._corner])
        return cv2.warpAffine(values.astype(np.float32), placed, shape[::-1], flags=cv2.INTER_CUBIC)


def _solved(grid: _Grid, changes: GroundChanges) -> np.ndarray:
    """float64 (rows, columns, 3): the logarithm of the gain."""
    logarithm = np.zeros((*grid.shape, 3))
    for number in range(ROUNDS):
        weights = changes.weights(grid.change(logarithm), leniency=1 if number else 3)  # at first, all is unexplained
        matrix, sums = _prior(logarithm.mean(-1), doubt=0.01 if number else 0.1), np.zeros((3, logarithm.size // 3))
        _add_equations(grid.nodes, grid.shares, changes.change, weights, matrix, sums)
        solve_symmetric(matrix, sums)
        logarithm = sums.T.reshape(logarithm.shape).copy()
    return logarithm


def _prior(logarithm: np.ndarray, doubt: float) -> np.ndarray:
    """float64 (nodes, nodes): normal equations that ask for few edges, little shadow, and nothing brighter.

    logarithm  (rows, columns), as it is known so far, to within `doubt`
    """
    nodes, values = np.arange(logarithm.size).reshape(logarithm.shape), logarithm.ravel()
    matrix = np.diag(SPARSITY / np.where(values > 0, 1e-3, np.hypot(values, doubt)))
    for first, second in ((nodes[:, 1:], nodes[:, :-1]), (nodes[1:], nodes[:-1])):
        weight = SMOOTHNESS / np.hypot(values[first] - values[second], 2 * doubt)
        for one, other in ((first, second), (second, first)):
            matrix[one, one] += weight
            matrix[one, other] -= weight
    return matrix


@kernel
def _add_equations(nodes, shares, change, weights, matrix, sums):  # type: ignore[no-untyped-def]
    for point in range(len(nodes)):
        for i in range(8):
            weight = weights[point] * shares[point, i]
            for c in range(3):
                sums[c, nodes[point, i]] += weight * change[point, c]
            for j in range(8):
                matrix[nodes[point, i], nodes[point, j]] += weight * shares[point, j]


def _shadow_alone(logarithm: np.ndarray, grid: _Grid, changes: GroundChanges) -> np.ndarray:
    """The dark part that explains most of the changes; 0 if it goes on beyond the reach.

    Other things are steady around an object that the camera follows, such as vignetting. And where something moves by
    itself, or few points tell, a few nodes may be darker than the shadow.
    """
    logarithm = logarithm - np.median(logarithm.mean(-1))

    def only(core: np.ndarray) -> np.ndarray:
        return np.where(dilate(core, 2, "square")[..., None], np.minimum(logarithm, 0), 0)

    core = min(_dark_parts(logarithm.mean(-1)), key=lambda core: float(changes.cost(grid.change(only(core))).sum()))
    return np.zeros_like(logarithm) if core[[0, -1]].any() or core[:, [0, -1]].any() else only(core)


def _dark_parts(depth: np.ndarray) -> Iterator[np.ndarray]:
    """bool (rows, columns): what is a quarter as deep around the deepest node, then around the deepest of the rest."""
    for _ in range(PARTS):
        core = parts_at(depth == depth.min(), depth < depth.min() / 4)
        yield core
        depth = np.where(core, 0, depth)
