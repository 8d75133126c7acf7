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

from vidinpaint.flow.flow_costs import GRID, flow_costs
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.road_planes import NEIGHBOURS, moved, road_planes, surroundings
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import each_stacked, in_threads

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
    probed = road_planes(masked[::NEIGHBOURS], masks, forward, backward)  # in most clips, this is all that is done
    pairs = [pair for pair in masked if any(abs(pair - probe) <= NEIGHBOURS for probe in probed)]
    for _ in range(ROUNDS):
        planes = road_planes(pairs, masks, forward, backward)
        pairs = [*planes]
        for first in range(0, len(pairs), AT_ONCE):
            some = {pair: planes[pair] for pair in pairs[first : first + AT_ONCE]}
            _try_planes(method, frames, masks, forward, backward, some)


def _try_planes(
    method: FlowMethod, frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, backward: np.ndarray,
    planes: Mapping[int, np.ndarray],
) -> None:  # fmt: skip
    """Estimate some pairs again, from a homography of each."""
    pixels = np.dstack([*np.indices(masks.shape[1:], np.float32)[::-1]])
    seconds = dict(zip(planes, in_threads(lambda pair: push_pull(frames[pair + 1], ~masks[pair + 1]), planes)))

    def aligned(pair: int) -> list[np.ndarray]:
        flow = moved(pixels, planes[pair]) - pixels
        unseen = warped((~masks[pair + 1]).astype(np.float32), flow, cv2.BORDER_CONSTANT) < 0.99
        return [np.stack([frames[pair], warped(seconds[pair], flow)]), np.stack([masks[pair], unseen])]

    def choose(pair: int, ahead: np.ndarray, behind: np.ndarray, unseen: np.ndarray) -> None:
        back = moved(pixels, np.linalg.inv(planes[pair])) - pixels
        ahead, behind = moved(pixels + ahead, planes[pair]) - pixels, back + warped(behind, back)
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
    counted = surroundings(mask) & ~dilate(unseen, 2)[::GRID, ::GRID]
    if not counted.any():
        return np.zeros(mask.shape, np.float32)
    gains = cv2.GaussianBlur(push_pull(gains[..., None], counted), (0, 0), SIGMA)
    return np.asarray(cv2.resize(np.clip((1 + gains / CLEAR) / 2, 0, 1), mask.shape[::-1]))
