"""`AppearanceCues`: what its looks tell of where an object is, by the key frame and by the frames since."""

import copy
from collections import deque
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.resampling import as_square
from vidinpaint.tracking.matching import SIDE, Descriptors, Labelled, best_matches, with_places
from vidinpaint.tracking.picture_features import GRID, PictureFeatures
from vidinpaint.tracking.target_model import TargetModel

COMPONENTS = 8  # of the descriptors that are cues themselves: like colours, they show what belongs together
RECENT, EVERY, BLOCKS = 4, 3, 3  # frames that are matched; of so many frames, and of so many blocks, one is kept
LEVELS = 16  # of each channel in the histograms of colours
RATE = 0.15  # with which a new frame replaces older ones in them


class Described(NamedTuple):
    """A region: picture uint8 (2 GRID, 2 GRID, 3) RGB, its `PictureFeatures`, and their `Descriptors`."""

    picture: np.ndarray
    features: np.ndarray
    descriptors: np.ndarray


class AppearanceCues:
    """Begins with a region of a key frame, uint8 (h, w, 3) RGB. Masks are float32 (GRID, GRID), 0 to 1."""

    def __init__(self, network: PictureFeatures, picture: np.ndarray, mask: np.ndarray) -> None:
        features = network(picture)
        self._network, self._descriptors = network, Descriptors(features)
        self._key_model = TargetModel([(features, mask.ravel())])
        self._model, self._seen = copy.copy(self._key_model), 0
        self._last = _labelled(self._descriptors(features), mask)
        self._key = _thinned(self._last)
        self._recent = deque([self._key], RECENT)
        self._key_colours = self._colours = _histograms(as_square(picture, 2 * GRID), mask)

    def describe(self, picture: np.ndarray) -> Described:
        """A region uint8 (h, w, 3) RGB of any size."""
        features = self._network(picture)
        return Described(as_square(picture, 2 * GRID), features, self._descriptors(features))

    def __call__(self, region: Described) -> np.ndarray:
        """float32 (GRID, GRID, 21), about -2 to 2."""
        picture, features, descriptors = region
        coarse = [
            best_matches(descriptors, self._key),
            best_matches(descriptors, Labelled(*map(np.concatenate, zip(*self._recent)))),
            best_matches(with_places(descriptors), Labelled(with_places(self._last[0]), self._last[1])),
            descriptors[:, :COMPONENTS].reshape(SIDE, SIDE, -1),
        ]
        scores = [2 * model.score(features).reshape(GRID, GRID) for model in (self._model, self._key_model)]
        bins, colours = _bins(picture), as_square(picture, GRID) / np.float32(128) - 1
        odds = [as_square(np.log(own / rest)[bins] / 2, GRID) for own, rest in (self._colours, self._key_colours)]
        return np.dstack([*scores, *odds, cv2.resize(3 * np.dstack(coarse), (GRID, GRID)), colours])

    def learn(self, region: Described, mask: np.ndarray) -> None:
        """Take over how the object and its surroundings look in a new frame."""
        self._model.learn(region.features, mask.ravel())
        self._colours = self._colours + RATE * (_histograms(region.picture, mask) - self._colours)
        self._last, self._seen = _labelled(region.descriptors, mask), self._seen + 1
        if self._seen % EVERY == 0:
            self._recent.append(_thinned(self._last))


def _labelled(descriptors: np.ndarray, mask: np.ndarray) -> Labelled:
    return Labelled(descriptors, as_square(mask, SIDE).ravel() > 0.5)


def _thinned(blocks: Labelled) -> Labelled:
    return Labelled(*(each[::BLOCKS] for each in blocks))


def _bins(picture: np.ndarray) -> np.ndarray:
    return np.asarray(np.ravel_multi_index(cv2.split(picture // (256 // LEVELS)), (LEVELS,) * 3))


def _histograms(picture: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """float32 (2, LEVELS ** 3): pixels of each colour in the object, and in the rest; a few more, so that none is 0."""
    bins, share = _bins(picture).ravel(), as_square(mask, len(picture)).ravel()
    return np.array([np.bincount(bins, weight, LEVELS**3) + 2 for weight in (share, 1 - share)], np.float32)
