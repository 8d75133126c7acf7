"""`Recogniser`: finds an object that was lost, and tells whether what is followed is still this object."""

import copy
from collections.abc import Iterable

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.tracking.appearance import Appearance
from vidinpaint.tracking.picture_features import GRID, PictureFeatures
from vidinpaint.tracking.target_model import TargetModel
from vidinpaint.tracking.view import View, on_grid, surroundings

LOOKS, LARGEST_SCORE = 8.0, 1.5  # log odds for a score of 1, and the score from which on they rise no more
ALIKE = (0.4, 0.4, 0.55)  # similarity of a lost object in the first, second and last look at a place
EDGE, CONTRAST = 2, 5.0  # guided filter (He et al. 2010): radius in pixels, and grey levels of an edge that counts


class Recogniser:
    """Masks are float32 (h, w), 0 to 1, of the small picture of a view, or of a region of it."""

    def __init__(self, network: PictureFeatures, examples: list[tuple[np.ndarray, np.ndarray]]) -> None:
        """examples: features of the surroundings in each key frame, and how much of each place is object."""
        self.network, self._model, self._appearance = network, TargetModel(examples), Appearance(examples)

    def copy(self) -> "Recogniser":
        """One that learns by itself from now on."""
        other = copy.copy(self)
        other._model, other._appearance = copy.copy(self._model), copy.copy(self._appearance)
        return other

    def look(self, view: View, region: Box) -> tuple[np.ndarray, np.ndarray]:
        """Features of a region, and the object in it."""
        features = view.features(self.network, region)
        scores = np.clip(self._model.score(features), -LARGEST_SCORE, LARGEST_SCORE).reshape(GRID, GRID)
        scores = cv2.resize(scores, (region.width, region.height), interpolation=cv2.INTER_CUBIC)
        found = 1 / (1 + np.exp(-np.float32(LOOKS) * scores))
        found = cv2.ximgproc.guidedFilter(view.small[region.slices], found, EDGE, CONTRAST**2)
        return features, np.clip(found, 0, 1)

    def similarity(self, features: np.ndarray, found: np.ndarray) -> float:
        """-1 to 1: how much what `look` has found looks like the object as a whole; see `Appearance`."""
        return self._appearance.similarity(features, on_grid(found))

    def learn(self, features: np.ndarray, found: np.ndarray) -> None:
        """Take over how the object and its surroundings look in a new frame."""
        share = on_grid(found)
        self._model.learn(features, share)
        self._appearance.learn(features, share)

    def search(self, view: View, places: Iterable[Box], least_area: float) -> tuple[float, np.ndarray]:
        """What in some regions is most like the object: its similarity, and its mask; -1 and an empty one for nothing.

        least_area   pixels from which on something may be the object
        """
        best, mask = -1.0, np.zeros(view.grey.shape, np.float32)
        for place in places:
            similarity, found = self._candidate(view, place, least_area)
            if similarity > best:
                best, mask = similarity, found
        return best, mask

    def _candidate(self, view: View, region: Box, least_area: float) -> tuple[float, np.ndarray]:
        nothing = np.zeros(view.grey.shape, np.float32)
        for needed in ALIKE:  # at first anywhere in the region, then with what was found in the middle
            features, found = self.look(view, region)
            found = _largest_part(found)
            similarity = self.similarity(features, found)
            has_colour = self._appearance.has_colour(features, on_grid(found))
            if (found > 0.5).sum() < least_area or similarity < needed or not has_colour:
                return -1.0, nothing
            mask = nothing.copy()
            mask[region.slices] = found
            region = surroundings(mask > 0.5) or region
        return similarity, mask


def _largest_part(found: np.ndarray) -> np.ndarray:
    """Of what is above 0.5, only the largest connected part."""
    count, labels, statistics, _ = cv2.connectedComponentsWithStats((found > 0.5).astype(np.uint8))
    if count < 2:
        return np.zeros_like(found)
    return np.where(labels == 1 + np.argmax(statistics[1:, cv2.CC_STAT_AREA]), found, np.float32(0))
