"""`ObjectInBox`: the object that a box was drawn around, to the pixel.

Two ways of finding it count equally, because each misses other parts:

- A network that finds what stands out in a picture, U2-Net (Qin et al. 2020, U2-Net: Going Deeper with Nested
  U-Structure for Salient Object Detection), looks at the box with several margins and at two scales. What it finds
  counts the more, the better it fills the box, because people draw boxes tightly. It doubts whether a faint thing is
  there at all; the box says that one is, so its answers are stretched.
- A model of the object learns what is only inside the box, first from all of it, then from what it took for the object:
  GrabCut (Rother et al. 2004) with the features of `PictureFeatures` in place of colours.

A part that stays spoils a removal more than some background that goes. So where little of the box is found, and the
views of the network disagree about that, the middle of the box is taken to be the object instead. And where the
mask ends far from one side of the box, `left_out_ends` looks for more of it.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.imagenet import DEVIATION, MEAN
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import as_square
from vidinpaint.tracking.left_out_ends import left_out_ends
from vidinpaint.tracking.picture_features import GRID, PictureFeatures
from vidinpaint.tracking.target_model import TargetModel
from vidinpaint.tracking.view import on_grid
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.onnx_network import OnnxNetwork

U2NETP = Weights(
    "u2netp",
    "track",
    "u2netp.onnx",
    "U2-Net, small: finds the object in a box, for tracking",
    "https://github.com/xuebinqin/U-2-Net",
    "Apache-2.0",
    bundled=True,
)

VIEWS = (0.05, 192), (0.15, 192), (0.35, 192), (0.15, 320)
"""A margin around the box, relative to its sides, and the pixels to which that picture is scaled, both ways."""
SURE, FAINTEST = 0.1, 0.2  # so much of the box is taken to be the object for sure, if it is at least so probable
SHARPNESS = 4  # power of the fit to the box with which a view counts
LEAST_FIT = 1e-3
SMALL_PART = 0.05  # relative to the largest part: smaller ones do not count when the fit is measured
FILLS, AGREES = 0.6, 0.22  # of the box, and similarity with the views: what reaches neither is no object
AT_EDGE, IN_MIDDLE = 0.25, 0.75  # probability of the object in a box, if nothing else is known
CLIPPED, LEAST_RANGE = 0.005, 32  # share of the pixels at both ends of a colour's range, and its codes at least

SURROUNDINGS = 0.25  # around the box, relative to its sides: what the model learns not to be the object
LEAST_OUTSIDE = 0.1  # of what the model sees; with less it would take everything for the object
ROUNDS = 3
LOOKS = 4.0  # how much the score of the model counts, as a factor of log odds
DOUBT = 0.05  # least probability, in the eyes of the network, of being object or not


class ObjectInBox:
    """Raises WeightsError for a file that is damaged or another network."""

    def __init__(self) -> None:
        path = find(U2NETP.method, U2NETP.name, (U2NETP,))
        self._network = OnnxNetwork(path, "the network that finds objects", (64, 64), (1, 1, 64, 64))
        self._features = PictureFeatures()

    def __call__(self, picture: np.ndarray, box: Box) -> np.ndarray:
        """bool (H, W), True = object, inside the box only; of a picture uint8 (H, W, 3) RGB that holds the box.

        Where nothing at all is found, the ellipse that fills the box.
        """
        mask, around = np.zeros(picture.shape[:2], bool), _with_margin(box, max(VIEWS)[0], picture)
        mask[box.slices] = self._found(_in_full_contrast(picture[around.slices]), box.within(around))
        return mask

    def _found(self, picture: np.ndarray, box: Box) -> np.ndarray:
        """bool (box.height, box.width), not empty."""
        views = [self._view(picture, box, *view) for view in VIEWS]
        outstanding = _outstanding(views)
        found = outstanding + self._only_inside(picture, box, outstanding) > 1
        if _fit(found) < FILLS and np.mean([_similarity(view > 0.5, found) for view in views]) < AGREES:
            expected = np.maximum(outstanding, _middle(box))
            found = expected + self._only_inside(picture, box, expected) > 1
        reached = _reached(found)
        return found | left_out_ends(picture, box, found, reached) if reached else filled_ellipse(box)

    def _view(self, picture: np.ndarray, box: Box, margin: float, side: int) -> np.ndarray:
        """float32 (box.height, box.width), 0 to 1: the object, as the network sees it with a margin around the box."""
        view = _with_margin(box, margin, picture)
        scaled = cv2.resize(picture[view.slices], (side, side), interpolation=cv2.INTER_AREA).astype(np.float32)
        scaled /= max(float(scaled.max()), 1.0)
        found = self._network((scaled - MEAN) / DEVIATION)[0, 0]
        found = cv2.resize(found, (view.width, view.height), interpolation=cv2.INTER_LINEAR)
        return np.asarray(found[box.within(view).slices])

    def _only_inside(self, picture: np.ndarray, box: Box, outstanding: np.ndarray) -> np.ndarray:
        """float32 (box.height, box.width), 0 to 1: what looks like the inside of the box and not like its surroundings.

        outstanding   the same, of what stands out; it is returned where the surroundings show too little
        """
        view = _with_margin(box, SURROUNDINGS, picture)
        probable, inside = np.zeros((2, view.height, view.width), np.float32)
        place = box.within(view).slices
        probable[place], inside[place] = outstanding, 1
        share = in_box = on_grid(inside)
        if in_box.mean() > 1 - LEAST_OUTSIDE:
            return outstanding
        features = self._features(picture[view.slices])
        before = np.clip(on_grid(probable), DOUBT, 1 - DOUBT)
        for _ in range(ROUNDS):
            score = TargetModel([(features, share)]).score(features)
            share = in_box / (1 + np.exp(-np.float32(LOOKS) * score) * (1 - before) / before)
        found = cv2.resize(share.reshape(GRID, GRID), (view.width, view.height), interpolation=cv2.INTER_LINEAR)
        return np.asarray(found[place])


def _with_margin(box: Box, margin: float, picture: np.ndarray) -> Box:
    height, width = picture.shape[:2]
    return box.expanded(round(margin * box.width), round(margin * box.height), width, height)


def _in_full_contrast(picture: np.ndarray) -> np.ndarray:
    """uint8 (h, w, 3) in which each colour has its whole range: the networks have not seen haze or deep water."""
    low, high = np.quantile(as_square(picture, GRID), (CLIPPED, 1 - CLIPPED), (0, 1))
    return np.asarray(np.clip((picture - low) * (255 / np.maximum(high - low, LEAST_RANGE)), 0, 255), np.uint8)


def _outstanding(views: list[np.ndarray]) -> np.ndarray:
    """float32 (h, w), 0 to 1: what stands out, by all views of the box."""
    stretched = [*map(_stretched, views)]
    weights = np.array([_fit(found > 0.5) ** SHARPNESS + LEAST_FIT for found in stretched], np.float32)
    return _stretched(np.average(stretched, 0, weights))


def _middle(box: Box) -> np.ndarray:
    """float32 (box.height, box.width): from `IN_MIDDLE` to `AT_EDGE`, which is that of the ellipse in the box."""
    y, x = np.ogrid[-1 : 1 : box.height * 1j, -1 : 1 : box.width * 1j]
    return np.asarray(np.interp(x * x + y * y, (0, 1), (IN_MIDDLE, AT_EDGE)), np.float32)


def _similarity(one: np.ndarray, other: np.ndarray) -> float:
    """Intersection over union of two masks; 0 for empty ones."""
    return int((one & other).sum()) / max(1, int((one | other).sum()))


def _stretched(probable: np.ndarray) -> np.ndarray:
    """float32 (h, w), 0 to 1: probabilities times the factor that makes the highest ones certain; see `SURE`."""
    return np.asarray(np.minimum(probable / max(float(np.quantile(probable, 1 - SURE)), FAINTEST), 1))


def _fit(found: np.ndarray) -> float:
    """0 to 1: how much of its frame the box around the large parts of a mask fills."""
    reached = _reached(found)
    return reached.area / found.size if reached else 0.0


def _reached(found: np.ndarray) -> Box | None:
    """The box around the large parts of a mask; None if it is empty."""
    _, labels, statistics, _ = cv2.connectedComponentsWithStats(found.astype(np.uint8))
    areas = statistics[1:, cv2.CC_STAT_AREA]
    return bounding_box(np.concatenate([[False], areas >= SMALL_PART * areas.max(initial=0)])[labels])


def filled_ellipse(box: Box) -> np.ndarray:
    """bool (box.height, box.width)."""
    shape = np.zeros((box.height, box.width), np.uint8)
    centre, axes = (box.width // 2, box.height // 2), (max(1, box.width // 2), max(1, box.height // 2))
    return np.asarray(cv2.ellipse(shape, centre, axes, 0, 0, 360, 1, -1) > 0)
