"""`sightings`: things that move over the ground in a frame, on a course that leads behind a mask."""

from collections.abc import Iterator
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.flow.own_motion import own_speed
from vidinpaint.numerics.affine import mapped, seen_through, values_at
from vidinpaint.numerics.channels import channel_max, lengths
from vidinpaint.numerics.resampling import repeated
from vidinpaint.propagation.layers.scene import STEP, Scene, ground_flow

MIN_SPEED, MIN_SHARE = 0.7, 0.15  # pixels per frame over the ground, and share of the ground's own speed
CHANGED, APART = 18, 3  # levels of 255 by which a pixel differs from the ground, so many frames away
MIN_POINTS, MAX_POINTS = 70, 300
AHEAD, MIN_EXPECTED = 20, 0.5  # frames before and after, and the share of a thing that would be hidden in one of them
GRAIN = np.ones((3, 3), np.uint8)  # samples; what is smaller is an error of the flow


class Sighting(NamedTuple):
    """A thing in one frame.

    points    float64 (N, 2): pixels (x, y) of it
    velocity  (2,): in the picture, pixels per frame
    worth     the more, the larger and more rigid it is
    """

    frame: int
    points: np.ndarray
    velocity: np.ndarray
    worth: float


def sightings(scene: Scene, t: int) -> list[Sighting]:
    """Those of a frame, which is not the last."""
    return [one for one in _moving_things(scene, t) if _meets_mask(one, scene.masks)]


def _moving_things(scene: Scene, t: int) -> Iterator[Sighting]:
    (flow, ground), shape = scene.motion(t), scene.masks.shape[1:]
    of_ground = ground_flow(ground, flow.shape[:2])
    moving = (own_speed(flow, of_ground, MIN_SPEED / STEP, MIN_SHARE) > 0) & scene.visible[t, ::STEP, ::STEP]
    count, labels = cv2.connectedComponents(cv2.morphologyEx(moving.view(np.uint8), cv2.MORPH_OPEN, GRAIN))
    if count == 1:
        return
    changed = _changed(scene, t, ground)
    rows, columns = np.nonzero(changed & scene.visible[t] & repeated(labels > 0, STEP, *shape))
    samples = rows // STEP, columns // STEP
    label, own, points = labels[samples], STEP * (flow - of_ground)[samples], np.stack([columns, rows], 1)
    for number in np.flatnonzero(np.bincount(label) >= MIN_POINTS):
        velocities = own[label == number]
        velocity = np.median(velocities, 0)
        alike = points[label == number][lengths(velocities - velocity) < np.hypot(*velocity) / 2].astype(float)
        if len(alike) >= MIN_POINTS:
            some, centre = np.random.default_rng(0).permutation(alike)[:MAX_POINTS], alike.mean(0)
            yield Sighting(t, some, velocity + mapped(ground, centre) - centre, len(alike) ** 1.5 / len(velocities))


def _changed(scene: Scene, t: int, ground: np.ndarray) -> np.ndarray:
    """bool (H, W): what differs from the ground both earlier and later; beside a thing, it does only once."""
    frame, others = scene.frame(t), (max(t - APART, 0), min(t + APART, len(scene) - 1))
    aligned = (seen_through(np.linalg.matrix_power(ground, u - t), scene.frame(u), frame.shape[:2]) for u in others)
    return np.asarray(np.minimum(*(channel_max(cv2.absdiff(frame, each)) for each in aligned)) > CHANGED)


def _meets_mask(sighting: Sighting, masks: np.ndarray) -> bool:
    at, points, velocity, _ = sighting
    frames = range(max(0, at - AHEAD), min(len(masks), at + AHEAD), 2)
    return any(values_at(masks[t], points + (t - at) * velocity).mean() >= MIN_EXPECTED for t in frames)
