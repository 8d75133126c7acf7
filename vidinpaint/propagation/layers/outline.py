"""`outline_of`: roughly what belongs to a thing: the pixels whose flow is nearer to its motion than to the ground's."""

from typing import NamedTuple

import numpy as np

from vidinpaint.numerics.affine import displacements, seen_through, translation
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.morphology import bounding_box, dilate, erode, parts_at
from vidinpaint.propagation.layers.following import Track
from vidinpaint.propagation.layers.path import Path
from vidinpaint.propagation.layers.scene import TO_PIXELS, TO_SAMPLES, Scene

ROOM, ROOM_PER_SIZE = 10, 0.4  # pixels around the points of a thing in which the rest of it is looked for
SOMETIMES, MOSTLY = 0.3, 0.6  # shares of the frames
AROUND, INSIDE = 5, 2  # pixels by which the flow's edges may be out of place


class Outline(NamedTuple):
    """A picture of h x w pixels in which the thing stands still.

    poses  float64 (N, 3, 3): the maps from it to the frames of the path
    outer  bool (h, w): holds all of the thing, and some ground
    inner  bool (h, w): the thing alone
    """

    poses: np.ndarray
    outer: np.ndarray
    inner: np.ndarray


def outline_of(track: Track, path: Path, scene: Scene) -> Outline | None:
    """None if nothing moves as the track does."""
    extent = np.ptp(track.points, 0)
    room = int(ROOM + ROOM_PER_SIZE * extent.max())
    corner, own = track.points.min(0) - room, np.zeros(extent[::-1].astype(int) + 2 * room, bool)
    own[*(track.points - corner).astype(int).T[::-1]] = True
    poses, along, seen = path.poses @ translation(*corner), np.zeros(own.shape), np.full(own.shape, 0.5)
    for t, pose, following in zip(path.frames, poses, poses[1:]):
        if t in track.matches:
            visible = seen_through(pose, scene.visible[t], own.shape)
            along += visible & seen_through(
                TO_SAMPLES @ pose, _moves_so(scene, t, following @ np.linalg.inv(pose)), own.shape
            )
            seen += visible
    mostly = along > MOSTLY * seen
    thing = parts_at(own & mostly, along > SOMETIMES * seen)
    outer, inner = dilate(thing, AROUND), erode(thing & mostly, INSIDE)
    box = bounding_box(dilate(outer, 1))
    return Outline(poses @ translation(box.x, box.y), outer[box.slices], inner[box.slices]) if box else None


def _moves_so(scene: Scene, t: int, motion: np.ndarray) -> np.ndarray:
    """bool, for each sample of the flow of a frame."""
    flow, ground = scene.motion(t)
    own, other = (
        lengths(flow - displacements(TO_SAMPLES @ each @ TO_PIXELS, flow.shape[:2])) for each in (motion, ground)
    )
    return np.asarray(own < other)
