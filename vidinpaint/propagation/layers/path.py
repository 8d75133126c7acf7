"""`Path`: the pose of a thing in every frame, also where it is hidden. Over the ground it is smooth; the camera is not.

Source of the smoothing: Eilers 2003, A Perfect Smoother.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.propagation.layers.following import Track
from vidinpaint.propagation.layers.scene import Scene

BENDING, DEFORMING = 20.0, 0.5  # costs of acceleration, and of a change of shape, relative to that of leaving a match
WOBBLING, LEAST_WEIGHT = 0.03, 1e-3  # the same for what is left, which follows the matches closely and fades in gaps
COASTING, MOST_SEEN = 12, 0.4  # frames from its last match to the end of all, and its visible share in them


class Path(NamedTuple):
    """Of consecutive frames, float64 (N, 3, 3) each: the maps to them from the thing, and from the ground."""

    frames: range
    poses: np.ndarray
    ground: np.ndarray

    @property
    def speed(self) -> float:
        """Pixels per frame by which it gets on over the ground."""
        return _speed(self.poses[:, :2, 2] - _carried(self.poses, self.ground))

    @property
    def is_followed(self) -> bool:
        """Whether the camera follows it: in the picture, it gets on more slowly than the ground."""
        return _speed(self.poses[:, :2, 2]) < self.ground_speed

    @property
    def ground_speed(self) -> float:
        """Pixels per frame by which the ground under it gets on in the picture."""
        return _speed(_carried(self.poses, self.ground))


def with_coasting(track: Track, scene: Scene) -> range:
    """From the first match to the last, and on to an end of the scene that comes soon, if it is hidden until then."""
    start, stop = min(track.matches), max(track.matches) + 1
    frames = range(0 if start <= COASTING else start, len(scene) if stop >= len(scene) - COASTING else stop)
    seen = [t for t, pose in rough_poses(track, frames).items() if track.share_in(scene.visible[t], pose) > MOST_SEEN]
    return range(
        start if any(t < start for t in seen) else frames.start, stop if any(t >= stop for t in seen) else frames.stop
    )


def rough_poses(track: Track, frames: range) -> dict[int, np.ndarray]:
    """By the frame, as if the camera moved smoothly: that needs no flow."""
    return dict(zip(frames, _smoothed(track, frames)))


def path_of(track: Track, scene: Scene, rough: bool = False) -> Path:
    """Of a track with at least two matches; rough: see `Scene.ground`."""
    frames = with_coasting(track, scene)
    ground = scene.ground(frames, rough)
    return Path(frames, _smoothed(track, frames, _carried(_smoothed(track, frames), ground)), ground)


def _speed(places: np.ndarray) -> float:
    return float(np.hypot(*np.ptp(places, 0)) / len(places))


def _carried(poses: np.ndarray, ground: np.ndarray) -> np.ndarray:
    """(N, 2): how far the ground under the thing has moved since the first frame."""
    steps = (ground[1:] @ np.linalg.inv(ground[:-1]) @ poses[:-1] - poses[:-1])[:, :2, 2]
    return np.vstack([(0, 0), steps.cumsum(0)])


def _smoothed(track: Track, frames: range, carried: np.ndarray | float = 0) -> np.ndarray:
    weights, poses = np.zeros(len(frames)), np.tile(np.eye(3), (len(frames), 1, 1))
    for t, match in track.matches.items():
        weights[t - frames.start], poses[t - frames.start] = match.seen**2, match.pose
    identity = np.eye(len(frames))
    change, bend = (each.T @ each for each in (np.diff(identity, order, 0) for order in (1, 2)))

    def fitted(values: np.ndarray, costs: np.ndarray) -> np.ndarray:
        return np.linalg.solve(np.diag(weights) + costs, weights[:, None] * values)

    for column, (offset, cost) in enumerate([(0, DEFORMING), (0, DEFORMING), (carried, 0)]):
        values = poses[:, :2, column] - offset
        smooth = fitted(values, BENDING * bend + cost * change)
        poses[:, :2, column] = offset + smooth + fitted(values - smooth, WOBBLING * change + LEAST_WEIGHT * identity)
    return poses
