"""`Appearance`: recognises an object as a whole, where `TargetModel` tells it from its surroundings place by place.

It compares mean features, relative to how much they vary in the key frames. On nine real clips the similarity of an
object with itself in another frame was mostly above 0.55, that with other things, even of its kind, below 0.5.
"""

import numpy as np

from vidinpaint.tracking.picture_features import FEATURES

SURE = 0.75  # similarity with which a new side of the object is remembered
SIDES = 12  # that are remembered besides those of the key frames
COLOUR = 40 / 128  # largest distance of mean colours (Lab / 128); for the same object it was at most 30 / 128


class Appearance:
    """Learns from features float32 (N, F) and how much of each place is object, float32 (N,), 0 to 1."""

    def __init__(self, examples: list[tuple[np.ndarray, np.ndarray]]) -> None:
        """examples: features and object share of each key frame, at least one."""
        features = np.concatenate([features for features, _ in examples])
        self._centre, self._scale = features.mean(0), 1 / np.maximum(features.std(0), 1e-3)
        self._keys = [self._mean(features, share) for features, share in examples]
        self._sides: list[np.ndarray] = []
        self._colours = [_colour(features, share) for features, share in examples]

    def similarity(self, features: np.ndarray, share: np.ndarray) -> float:
        """-1 to 1: with the most similar side of the object that is known."""
        mean = self._mean(features, share)
        return max(float(side @ mean) for side in (*self._keys, *self._sides))

    def has_colour(self, features: np.ndarray, share: np.ndarray) -> bool:
        """Whether the mean colour is about that of a key frame."""
        colour = _colour(features, share)
        return any(float(np.linalg.norm(colour - known)) <= COLOUR for known in self._colours)

    def learn(self, features: np.ndarray, share: np.ndarray) -> None:
        """Remember how the object looks in a new frame, if it is surely the object."""
        if self.similarity(features, share) >= SURE:
            self._sides = [*self._sides[1 - SIDES :], self._mean(features, share)]

    def _mean(self, features: np.ndarray, share: np.ndarray) -> np.ndarray:
        mean = (share @ features / max(float(share.sum()), 1e-6) - self._centre) * self._scale
        return np.asarray(mean / max(float(np.linalg.norm(mean)), 1e-6), np.float32)


def _colour(features: np.ndarray, share: np.ndarray) -> np.ndarray:
    """float32 (3,): the mean of Lab."""
    return np.asarray(share @ features[:, FEATURES : FEATURES + 3] / max(float(share.sum()), 1e-6))
