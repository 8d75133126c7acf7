"""`Likeness`: how much each pixel of a frame looks like an object whose masks are known in frames nearby."""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.tracking.picture_features import GRID, PictureFeatures
from vidinpaint.tracking.target_model import TargetModel
from vidinpaint.tracking.view import View, on_grid


class Likeness:
    """keys    frames, each with the object as float32 (h, w), 0 to 1, of its small picture
    region  of the small pictures: holds the object in all frames that are asked about, and some of its surroundings
    """

    def __init__(self, keys: Sequence[tuple[View, np.ndarray]], region: Box) -> None:
        self._network, self._region = PictureFeatures(), region
        self._features = {view: view.features(self._network, region) for view, _ in keys}
        self._model = TargetModel([(self._features[view], on_grid(mask[region.slices])) for view, mask in keys])

    def __call__(self, view: View) -> np.ndarray:
        """float32 (h, w): about 1 on the object, about -1 beside it."""
        region, likeness = self._region, np.full(view.grey.shape, -1, np.float32)
        features = self._features[view] if view in self._features else view.features(self._network, region)
        scores = self._model.score(features).reshape(GRID, GRID)
        likeness[region.slices] = cv2.resize(scores, (region.width, region.height), interpolation=cv2.INTER_CUBIC)
        return likeness
