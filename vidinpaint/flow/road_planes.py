"""`road_planes`: the homographies of ground that rushes past under the masks, from the flow that is still right."""

import cv2
import numpy as np

from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.flow.flow_costs import GRID
from vidinpaint.flow.unreliable_flow import NEAR
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads

MIN_STRAIN, MAX_STRAIN = 0.15, 2.0  # of a plane in the masks, see `strain.py`; with more, it has been fitted to noise
AROUND = 100  # pixels from the masks; with 48, the flow had failed in all of that at 75 km/h
NEIGHBOURS = 3  # pairs before and after, among whose planes that of a pair is chosen
MIN_POINTS, POINTS = 30, 400  # to which a plane is fitted: at least, and about
MAX_ERROR, MIN_INLIERS = 1.0, 0.3  # pixels between a point's motion and the plane's; share of points within that
RESTS, MOVES = 0.5, 3.0  # pixels per frame
MAX_RESTING = 0.25  # share of the rim of a mask


def road_planes(
    pairs: list[int], masks: np.ndarray, forward: np.ndarray, backward: np.ndarray
) -> dict[int, np.ndarray]:
    """Homographies float64 (3, 3) of those pairs whose ground is strained much: the most usual of their neighbours.

    masks bool (T, H, W), True = unknown; forward, backward float32 (T - 1, H, W, 2), as in `FlowPair`.
    """
    fitted: list[np.ndarray | None] = [None] * len(forward)
    for pair, plane in zip(pairs, in_threads(lambda t: _fitted(masks[t], forward[t], backward[t]), pairs)):
        fitted[pair] = plane
    planes = {}
    for pair in pairs:
        near, points = [plane for plane in fitted[_beside(pair)] if plane is not None], _points(masks[pair])
        if len(near) > 1:
            places = np.stack([moved(points, plane) for plane in near])
            usual = near[np.abs(places - np.median(places, 0)).mean((1, 2)).argmin()]
            if MIN_STRAIN < _strain(usual, points) < MAX_STRAIN and not _is_at_bonnet(
                usual, masks[pair], backward[pair]
            ):
                planes[pair] = usual
    return planes


def _beside(pair: int) -> slice:
    return slice(max(0, pair - NEIGHBOURS), pair + NEIGHBOURS + 1)


def _fitted(mask: np.ndarray, forward: np.ndarray, backward: np.ndarray) -> np.ndarray | None:
    """The homography that most of the consistent flow around a mask follows; None if there is none."""
    agreed = forward_backward_error(forward[None], backward[None], every=GRID)[0] <= 1
    points = GRID * _points(agreed & surroundings(mask))
    if len(points) < MIN_POINTS:
        return None
    x, y = points.T.astype(int)
    plane, inliers = cv2.findHomography(points, points + forward[y, x], cv2.RANSAC, MAX_ERROR, maxIters=200)
    return plane if plane is not None and inliers.mean() >= MIN_INLIERS else None


def _strain(plane: np.ndarray, points: np.ndarray) -> float:
    """What it has at nearly all points (N, 2): under a mask that reaches the horizon, the plane would bend that."""
    steps = np.eye(2, dtype=np.float32)
    slopes = (np.hypot(*(moved(points + step, plane) - moved(points, plane) - step).T) for step in steps)
    return float(np.quantile(sum(slopes), 0.1))


def _is_at_bonnet(plane: np.ndarray, mask: np.ndarray, flow: np.ndarray) -> bool:
    """Whether something rests beside the mask where the plane moves: the road would flicker over its hidden edge."""
    points = _points(dilate(mask, 2 * NEAR) > dilate(mask, NEAR))
    if not len(points):
        return False
    x, y = points.T.astype(int)
    rests = (np.hypot(*flow[y, x].T) < RESTS) & (np.hypot(*(moved(points, plane) - points).T) > MOVES)
    return bool(rests.mean() > MAX_RESTING)


def surroundings(mask: np.ndarray) -> np.ndarray:
    """bool, for every `GRID`-th pixel: the surroundings of a mask (H, W), without its rim."""
    return np.asarray((dilate(mask, AROUND) > dilate(mask, NEAR))[::GRID, ::GRID])


def _points(region: np.ndarray) -> np.ndarray:
    """float32 (N, 2): (x, y) of about `POINTS` pixels of a region bool (h, w), or of all."""
    places = np.flatnonzero(region)
    return np.stack(np.divmod(places[:: max(1, len(places) // POINTS)], region.shape[1])[::-1], 1).astype(np.float32)


def moved(points: np.ndarray, plane: np.ndarray) -> np.ndarray:
    """Where a homography takes points float32 (..., 2)."""
    return np.asarray(cv2.perspectiveTransform(points.reshape(1, -1, 2), plane)).reshape(points.shape)
