"""Perspective compensation: where the ground rushes past, flow is estimated again without the motion of its plane.

Patches are matched by shifting them. Before a camera in a car, the road grows by a third from one frame to the next:
no shifted patch fits, and the flow fails in the lower part of the picture. Farther ahead it is still right, and gives
the homography of the road. The second frame is warped by that, and only the remaining motion is estimated. That flow
is used wherever it has the lower cost: walls and the sky keep theirs. Source: Irani, Anandan 1996, Parallax geometry
of pairs of points for 3D scene analysis, section 2 (plane plus parallax).
"""

from collections.abc import Mapping

import cv2
import numpy as np

from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.flow.flow_costs import GRID, flow_costs
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.unreliable_flow import NEAR
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import each_stacked, in_threads

MIN_STRAIN, MAX_STRAIN = 0.15, 2.0  # of a plane in the masks, see `strain.py`; with more, it has been fitted to noise
AROUND = 100  # pixels from the masks; with 48, the flow had failed in all of that at 75 km/h
NEIGHBOURS = 3  # pairs before and after, among whose planes that of a pair is chosen
MIN_POINTS, POINTS = 30, 400  # to which a plane is fitted: at least, and about
MAX_ERROR, MIN_INLIERS = 1.0, 0.3  # pixels between a point's motion and the plane's; share of points within that
RESTS, MOVES = 0.5, 3.0  # pixels per frame
MAX_RESTING = 0.25  # share of the rim of a mask
ROUNDS = 2  # the flow of the first one reaches closer to the camera, and gives better planes
AT_ONCE = 8  # pairs, whose frames and flow are held twice
SIGMA, CLEAR = 8.0, 0.25  # samples over which costs are compared; grey levels by which one flow wins wholly


def compensate_perspective(
    method: FlowMethod, frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, backward: np.ndarray
) -> None:
    """Replace, in place, the flow float32 (T - 1, H, W, 2) that improves by perspective compensation.

    frames float32 (T, H, W, 3) in [0, 1] that flow was estimated on; masks bool (T, H, W), True = unknown.
    """
    masked = np.flatnonzero(masks[:-1].any((1, 2))).tolist()
    probed = _planes(masked[::NEIGHBOURS], masks, forward, backward)  # in most clips, this is all that is done
    pairs = [pair for pair in masked if any(abs(pair - probe) <= NEIGHBOURS for probe in probed)]
    for _ in range(ROUNDS):
        planes = _planes(pairs, masks, forward, backward)
        pairs = [*planes]
        for first in range(0, len(pairs), AT_ONCE):
            some = {pair: planes[pair] for pair in pairs[first : first + AT_ONCE]}
            _try_planes(method, frames, masks, forward, backward, some)


def _beside(pair: int) -> slice:
    return slice(max(0, pair - NEIGHBOURS), pair + NEIGHBOURS + 1)


def _planes(pairs: list[int], masks: np.ndarray, forward: np.ndarray, backward: np.ndarray) -> dict[int, np.ndarray]:
    """Homographies float64 (3, 3) of those pairs whose ground is strained much: the most usual of their neighbours."""
    fitted: list[np.ndarray | None] = [None] * len(forward)
    for pair, plane in zip(pairs, in_threads(lambda t: _fitted(masks[t], forward[t], backward[t]), pairs)):
        fitted[pair] = plane
    planes = {}
    for pair in pairs:
        near, points = [plane for plane in fitted[_beside(pair)] if plane is not None], _points(masks[pair])
        if len(near) > 1:
            places = np.stack([_moved(points, plane) for plane in near])
            usual = near[np.abs(places - np.median(places, 0)).mean((1, 2)).argmin()]
            if MIN_STRAIN < _strain(usual, points) < MAX_STRAIN and not _is_at_bonnet(
                usual, masks[pair], backward[pair]
            ):
                planes[pair] = usual
    return planes


def _fitted(mask: np.ndarray, forward: np.ndarray, backward: np.ndarray) -> np.ndarray | None:
    """The homography that most of the consistent flow around a mask follows; None if there is none."""
    agreed = forward_backward_error(forward[None], backward[None], every=GRID)[0] <= 1
    points = GRID * _points(agreed & _around(mask))
    if len(points) < MIN_POINTS:
        return None
    x, y = points.T.astype(int)
    plane, inliers = cv2.findHomography(points, points + forward[y, x], cv2.RANSAC, MAX_ERROR, maxIters=200)
    return plane if plane is not None and inliers.mean() >= MIN_INLIERS else None


def _strain(plane: np.ndarray, points: np.ndarray) -> float:
    """What it has at nearly all points (N, 2): under a mask that reaches the horizon, the plane would bend that."""
    steps = np.eye(2, dtype=np.float32)
    slopes = (np.hypot(*(_moved(points + step, plane) - _moved(points, plane) - step).T) for step in steps)
    return float(np.quantile(sum(slopes), 0.1))


def _is_at_bonnet(plane: np.ndarray, mask: np.ndarray, flow: np.ndarray) -> bool:
    """Whether something rests beside the mask where the plane moves: the road would flicker over its hidden edge."""
    points = _points(dilate(mask, 2 * NEAR) > dilate(mask, NEAR))
    if not len(points):
        return False
    x, y = points.T.astype(int)
    rests = (np.hypot(*flow[y, x].T) < RESTS) & (np.hypot(*(_moved(points, plane) - points).T) > MOVES)
    return bool(rests.mean() > MAX_RESTING)


def _try_planes(
    method: FlowMethod, frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, backward: np.ndarray,
    planes: Mapping[int, np.ndarray],
) -> None:  # fmt: skip
    """Estimate some pairs again, from a homography of each."""
    pixels = np.dstack([*np.indices(masks.shape[1:], np.float32)[::-1]])
    seconds = dict(zip(planes, in_threads(lambda pair: push_pull(frames[pair + 1], ~masks[pair + 1]), planes)))

    def aligned(pair: int) -> list[np.ndarray]:
        flow = _moved(pixels, planes[pair]) - pixels
        unseen = warped((~masks[pair + 1]).astype(np.float32), flow, cv2.BORDER_CONSTANT) < 0.99
        return [np.stack([frames[pair], warped(seconds[pair], flow)]), np.stack([masks[pair], unseen])]

    def choose(pair: int, ahead: np.ndarray, behind: np.ndarray, unseen: np.ndarray) -> None:
        back = _moved(pixels, np.linalg.inv(planes[pair])) - pixels
        ahead, behind = _moved(pixels + ahead, planes[pair]) - pixels, back + warped(behind, back)
        two = frames[pair], seconds[pair]
        gains = flow_costs(*two, forward[pair], backward[pair]) - flow_costs(*two, ahead, behind)
        share = _share(gains, masks[pair], unseen)
        forward[pair] += share[..., None] * (ahead - forward[pair])
        backward[pair] += warped(share, behind)[..., None] * (behind - backward[pair])

    twos, hidden = (each.reshape(-1, *each.shape[2:]) for each in each_stacked(aligned, [*planes]))
    aheads, behinds = method.estimate_around(twos, hidden, np.arange(len(twos) - 1) % 2 == 0)
    in_threads(lambda one: choose(*one), zip(planes, aheads[::2], behinds[::2], hidden[1::2]))


def _share(gains: np.ndarray, mask: np.ndarray, unseen: np.ndarray) -> np.ndarray:
    """float32 (H, W) in [0, 1]: of the new flow, by how much lower its `flow_costs` are around a mask bool (H, W).

    unseen  bool (H, W): what the plane leads out of the picture or under a mask, where wrong flow would cost less
    """
    counted = _around(mask) & ~dilate(unseen, 2)[::GRID, ::GRID]
    if not counted.any():
        return np.zeros(mask.shape, np.float32)
    gains = cv2.GaussianBlur(push_pull(gains[..., None], counted), (0, 0), SIGMA)
    return np.asarray(cv2.resize(np.clip((1 + gains / CLEAR) / 2, 0, 1), mask.shape[::-1]))


def _around(mask: np.ndarray) -> np.ndarray:
    """bool, for every `GRID`-th pixel: the surroundings of a mask (H, W), without its rim."""
    return np.asarray((dilate(mask, AROUND) > dilate(mask, NEAR))[::GRID, ::GRID])


def _points(region: np.ndarray) -> np.ndarray:
    """float32 (N, 2): (x, y) of about `POINTS` pixels of a region bool (h, w), or of all."""
    places = np.flatnonzero(region)
    return np.stack(np.divmod(places[:: max(1, len(places) // POINTS)], region.shape[1])[::-1], 1).astype(np.float32)


def _moved(points: np.ndarray, plane: np.ndarray) -> np.ndarray:
    """Where a homography takes points float32 (..., 2)."""
    return np.asarray(cv2.perspectiveTransform(points.reshape(1, -1, 2), plane)).reshape(points.shape)
