"""`outline_shadow`: a shadow with the object's own outline, shifted and blurred, as on a wall behind it."""

from functools import lru_cache, partial
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.propagation.shadows.ground_changes import GroundChanges
from vidinpaint.propagation.shadows.shadow_model import ShadowModel

BLUR = 3.0  # pixels; the standard deviation with which the search starts
MOVES = np.array([[1, 0, 0], [-1, 0, 0], [0, 1, 0], [0, -1, 0], [0, 0, 0.5], [0, 0, -0.5]])  # of shift and blur
STRIDES, MAX_MOVES = (2.0, 1.0, 0.5), 4  # pixels, and moves with each of them
LEAST_BLUR = 0.75
PROMISING = 0.03  # share of the cost of all points that the start must explain; without a shadow it was below 0.01


def outline_shadow(changes: GroundChanges, masks: np.ndarray, reach: int) -> ShadowModel:
    """The one that fits best, shifted by up to `reach` pixels from the masks bool (T, H, W); by pattern search."""
    outlines = _Outlines(changes, masks)
    best = outlines.fitted(np.array([*_likely_shift(changes, masks, reach), BLUR]))
    for stride in STRIDES if best.cost < (1 - PROMISING) * changes.cost(0.0).sum() else ():
        for _ in range(MAX_MOVES):
            places = [place for place in best.place + stride * MOVES if place[2] >= LEAST_BLUR]
            nearby = min(map(outlines.fitted, places), key=lambda fit: fit.cost)
            if nearby.cost >= best.cost:
                break
            best = nearby
    shift = np.column_stack([np.eye(2), best.place[:2]])

    def in_frame(t: int) -> np.ndarray:
        moved = cv2.warpAffine(outlines.blurred(best.place[2])[t], shift, masks.shape[:0:-1])
        return np.asarray(moved[..., None] * best.depth, np.float32)

    return ShadowModel(best.expected, float(best.depth.mean()), in_frame)


class _Fit(NamedTuple):
    """place: shift (x, y) and blur in pixels; depth: the logarithm of the gain of each colour in the middle."""

    place: np.ndarray
    depth: np.ndarray
    expected: np.ndarray
    cost: float


class _Outlines:
    def __init__(self, changes: GroundChanges, masks: np.ndarray) -> None:
        self._changes = changes
        self._of_frame = [
            (int(t), slice(*np.searchsorted(changes.frame, (t, t + 1)))) for t in np.unique(changes.frame)
        ]
        self.blurred = lru_cache(3)(partial(_blurred, masks))  # with a method, a cycle would keep them all in memory

    def fitted(self, place: np.ndarray) -> _Fit:
        """With the depth that fits best there."""
        changes, blurred, shift = self._changes, self.blurred(place[2]), place[:2].astype(np.float32)
        entered, expected = np.empty(len(changes.frame)), np.zeros(len(changes.frame))
        for t, own in self._of_frame:
            entered[own] = _at(blurred[t + 1], changes.after[own] - shift) - _at(
                blurred[t], changes.before[own] - shift
            )
        for leniency in (3, 1):
            weighted = changes.weights(expected, leniency) * entered
            depth = np.minimum(weighted @ changes.change / max(weighted @ entered, 1e-9), 0)
            expected = depth.mean() * entered
        return _Fit(place, depth, expected, float(changes.cost(expected).sum()))


def _blurred(masks: np.ndarray, blur: float) -> list[np.ndarray]:
    return [cv2.GaussianBlur(mask.astype(np.float32), (0, 0), blur) for mask in masks]


def _at(picture: np.ndarray, points: np.ndarray) -> np.ndarray:
    return cv2.remap(picture, points[None], None, cv2.INTER_LINEAR)[0]  # type: ignore[call-overload,no-any-return]


def _likely_shift(changes: GroundChanges, masks: np.ndarray, reach: int) -> tuple[int, int]:
    """(x, y): by which the masks must be moved to cover most of what became darker, or is about to become brighter."""
    height, width = masks.shape[1:]
    votes, darkening = np.zeros(masks.shape, np.float32), -changes.weights(0.0) * channel_mean(changes.change)
    for frame, points, vote in (
        (changes.frame + 1, changes.after, darkening),
        (changes.frame, changes.before, -darkening),
    ):
        x, y = np.clip(np.rint(points), 0, (width - 1, height - 1)).astype(int).T
        np.add.at(votes.reshape(-1), (frame * height + y) * width + x, vote.astype(np.float32))
    covered = np.zeros((2 * reach + 1,) * 2, np.float32)
    for vote, mask in zip(votes, masks):
        if vote.any() and (box := bounding_box(mask)):
            around = np.pad(vote, reach)[box.y : box.y + box.height + 2 * reach, box.x : box.x + box.width + 2 * reach]
            covered += cv2.matchTemplate(around, mask[box.slices].astype(np.float32), cv2.TM_CCORR)
    x, y = cv2.minMaxLoc(cv2.GaussianBlur(covered, (0, 0), BLUR))[3]
    return x - reach, y - reach
