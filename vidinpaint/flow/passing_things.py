"""`passing_things`: what travels past beside the masks of an object, and is not what these hide.

Somebody is removed, and somebody else walks the same way a little later. Other frames then show one place both with and
without the second one, and only the ground belongs there. Crowds, trees and waves move, too, but stay where they are:
what counts is how far something travels, relative to its own size.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.core.flow_pair import sampled_flow
from vidinpaint.flow.own_motion import own_speed
from vidinpaint.numerics.channels import lengths, pixels_where
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import frame_by_frame, in_threads, stacked

GRID = 2  # pixels between the samples that are followed
MIN_MOTION, MIN_SHARE = 0.2, 0.25  # pixels per frame, and share of the plane's motion, by which something moves itself
REMEMBERED = 0.97  # share of a way that still counts a frame later, so that errors do not add up
MIN_WAY, MIN_SIZES = 4.0, 0.22  # pixels, and sizes of a thing, that it travels at least
BESIDE = 12  # pixels beside a mask where flow may be that of the masked object itself
EDGE = 2  # pixels around a thing that its colours have mixed with
MAX_SHARE = 0.5
"""Of a frame. More is the background itself, whose flow has failed in the blur of a fast pan. The pixels beside the
mask then stay known: without them, the fill would be a patch in the shape of the object."""
GRAIN = np.ones((5, 5), np.uint8)  # samples; what is smaller is an error of the flow


def passing_things(
    forward: np.ndarray, backward: np.ndarray, background: Sequence[np.ndarray], masks: np.ndarray, still: np.ndarray
) -> np.ndarray:
    """bool (T, H, W): pixels outside the masks, with some of the ground around each thing.

    forward, backward  float32 (T - 1, H, W, 2): flow as in `FlowPair`, right only beside the masks
    background         the same of the background's plane, forward and backward
    masks              bool (T, H, W), True = the object that is removed
    still              bool (T - 1,): pairs of frames between which nothing moves, as where a frame is repeated
    """
    samples = (slice(None), slice(None, None, GRID), slice(None, None, GRID))
    near = dilate(masks, BESIDE)[samples]
    forward, ahead, leaves = frame_by_frame(_sampled_motion, forward, background[0], near[:-1])
    backward, behind, arrives = frame_by_frame(_sampled_motion, backward, background[1], near[1:])
    moving = _moving(leaves, arrives, still) & ~masks[samples]
    to_go, gone = in_threads(lambda one: _way(*one), ((forward, ahead), (backward[::-1], behind[::-1])))
    way = np.maximum(to_go, gone[::-1])
    way[near] = 0
    return stacked(lambda one: _things(*one), zip(moving, way, masks))


def _sampled_motion(flow: np.ndarray, background: np.ndarray, near: np.ndarray) -> tuple[np.ndarray, ...]:
    """Samples of the flow; of own motion, zero near the masks; and of where anything moves by itself."""
    flow, background = sampled_flow(flow, GRID), sampled_flow(background, GRID)
    moving = own_speed(flow, background, MIN_MOTION, MIN_SHARE) > 0
    return flow, pixels_where(moving & ~near, flow - background, np.zeros_like(flow)), moving


def _moving(ahead: np.ndarray, behind: np.ndarray, still: np.ndarray) -> np.ndarray:
    """bool (T, h, w): what moves by itself before or after each frame; of two equal ones, both show it."""
    moving = np.zeros((len(ahead) + 1, *ahead.shape[1:3]), bool)
    moving[:-1] |= ahead
    moving[1:] |= behind
    before, after = moving[:-1][still], moving[1:][still]
    moving[:-1][still] |= after
    moving[1:][still] |= before
    return moving


def _way(flow: np.ndarray, own: np.ndarray) -> np.ndarray:
    """float32 (T, h, w): how many pixels each sample of a frame travels in those that follow."""
    pairs, height, width, _ = flow.shape
    way = np.zeros((pairs + 1, height, width, 2), np.float32)
    for t in range(pairs - 1, -1, -1):
        way[t] = own[t] + np.float32(REMEMBERED) * warped(way[t + 1], flow[t] / GRID)
    return lengths(way)


def _things(moving: np.ndarray, way: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """bool (H, W): the convex hulls of what travels; dark clothes have no texture whose motion could be seen."""
    far = way > MIN_WAY
    if not far.any():
        return np.zeros_like(mask)
    count, label = cv2.connectedComponents(cv2.morphologyEx(moving.astype(np.uint8), cv2.MORPH_OPEN, GRAIN))
    area = np.maximum(np.bincount(label[far], minlength=count), 1)
    travelling = np.bincount(label[far], way[far], count) / area > MIN_SIZES * GRID * np.sqrt(area)
    travelling[0] = False
    if not travelling.any():
        return np.zeros_like(mask)
    height, width = mask.shape
    enlarged = cv2.resize(
        travelling.take(label).view(np.uint8), None, fx=GRID, fy=GRID, interpolation=cv2.INTER_NEAREST
    )
    things = enlarged[:height, :width].view(bool) & ~mask
    outlines, _ = cv2.findContours(things.astype(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)
    hulls = cv2.drawContours(things.astype(np.uint8), [cv2.convexHull(one) for one in outlines], -1, 1, cv2.FILLED)
    has_failed = np.count_nonzero(hulls) > MAX_SHARE * mask.size
    return dilate(hulls > 0, EDGE) & ~(dilate(mask, BESIDE) if has_failed else mask)
