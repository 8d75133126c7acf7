"""`TargetModel`: tells an object from its surroundings by the features of a place; it learns while it follows.

A linear model, fitted in closed form to the masks of the key frames and of the frames since (ridge regression, as in
Bertinetto et al. 2019, Meta-learning with differentiable closed-form solvers, section 3; learning a small model of the
target on fixed features: Robinson et al. 2020, Learning Fast and Robust Target Models for Video Object Segmentation).
"""

import numpy as np

RIDGE = 0.5  # added to the squares of normalised features, which sum up to 2
RATE = 0.09  # with which a new frame replaces older ones; the key frames always count half
FRAMES, PLACES = 3, 2  # new frames, and places of such a frame, of which one is learned from, to save time


class TargetModel:
    """Learns from features float32 (N, F) and how much of each place is object, float32 (N,), 0 to 1."""

    def __init__(self, examples: list[tuple[np.ndarray, np.ndarray]]) -> None:
        """examples: features and object share of each key frame, at least one."""
        deviations = np.concatenate([features for features, _ in examples]).std(0)
        self._scale = np.where(deviations > 0, 1 / np.maximum(deviations, 1e-3), 1).astype(np.float32)
        sums = [self._sums(features, share) for features, share in examples]
        self._keys = tuple(np.mean(of_all, axis=0) for of_all in zip(*sums))
        self._recent = self._keys
        self._seen = 0
        self._solve()

    def score(self, features: np.ndarray) -> np.ndarray:
        """float32 (N,): about 1 on the object, about -1 beside it."""
        return np.asarray(features @ self._weights)

    def learn(self, features: np.ndarray, share: np.ndarray) -> None:
        """Take over how the object and its surroundings look in a new frame."""
        self._seen += 1
        if self._seen % FRAMES:
            return
        new = self._sums(features[::PLACES], share[::PLACES])
        self._recent = tuple(old + RATE * (one - old) for old, one in zip(self._recent, new))
        self._solve()

    def _sums(self, features: np.ndarray, share: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """Of the normal equations; object and surroundings count alike, whatever their size."""
        weight = share / max(float(share.sum()), 1.0) + (1 - share) / max(float((1 - share).sum()), 1.0)
        root = np.sqrt(weight.clip(0))  # the product of a matrix with itself takes half the time
        weighted, scale = features * root[:, None], self._scale.astype(np.float64)
        return weighted.T @ weighted * np.outer(scale, scale), weighted.T @ (root * (2 * share - 1)) * scale

    def _solve(self) -> None:
        squares, products = (key + recent for key, recent in zip(self._keys, self._recent))
        squares = squares + RIDGE * np.eye(len(squares))
        self._weights = (np.linalg.solve(squares, products) * self._scale).astype(np.float32)
