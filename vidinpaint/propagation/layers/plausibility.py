"""Whether a thing is worth a layer. A wrong one is worse than none: in doubt, it is left to optical flow.

The limits were chosen on 96 crossings and 139 imposed masks; for cases that chose nothing, see docs/benchmarks.md.
"""

from itertools import pairwise
from typing import NamedTuple

import numpy as np

from vidinpaint.numerics.affine import seen_through
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.layers.following import Track
from vidinpaint.propagation.layers.outline import Outline
from vidinpaint.propagation.layers.path import Path, rough_poses, with_coasting
from vidinpaint.propagation.layers.scene import Scene
from vidinpaint.propagation.layers.silhouettes import Silhouettes

MIN_MATCHES, MAX_MEAN_ERROR = 8, 0.42
MAX_STRETCH = 1.8  # of one side relative to the other: beyond it, the points were of several things
MIN_HIDDEN_POINTS = 0.5  # share in some frame; flow completes a thing better of which more is seen
MAX_LINGERING = 0.7  # mean hidden share over the largest: what stays behind a mask has no recent sources
CLEAR, CLEAR_FRAMES = 0.1, 4  # hidden share in so many frames where a track ends, or the thing would vanish at once
MASK_SPEED, MAX_SUDDEN = 16, 0.3  # pixels per frame, and the share of a thing that a mask may cover beyond these
MIN_TRAVEL, MIN_SHARE = 1.0, 0.5  # pixels per frame over the ground, and share of the ground's own speed
ROUGHLY = 0.7  # of these, which a rough path must have
MIN_ERRORS = 3.0  # times `Scene.ground_error`: 7 or more for what passed, .6 for a man who stood below a drone
MIN_FILLED = 0.19  # share of the outline that differs from the ground
AROUND = 3  # pixels of a thing in which no mask may travel with it, as one on a number plate would


class _Limits(NamedTuple):
    """Of the share of a thing that is hidden in some frame, and of `Silhouettes.leaking`."""

    min_hidden: float
    max_leaking: float


SLOW, FAST, FAST_FROM = _Limits(0.72, 0.03), _Limits(0.6, 0.085), 3.2  # flow loses fast things sooner; pixels per frame


def is_sound(track: Track) -> bool:
    """Whether it has followed one thing, which is about rigid."""
    poses, _, errors = map(np.array, zip(*track.matches.values()))
    is_rigid = np.linalg.cond(poses[:, :2, :2]).max() <= MAX_STRETCH
    return bool(len(poses) >= MIN_MATCHES and errors.mean() <= MAX_MEAN_ERROR and is_rigid)


def passes_behind(track: Track, scene: Scene) -> bool:
    """Whether a mask hides most of it at some time, it is not lost there, and it is not what the mask is meant for."""
    poses = rough_poses(track, with_coasting(track, scene))
    hidden = {t: track.share_in(scene.masks[t], pose) for t, pose in poses.items()}
    ends = [t for t in (min(poses), max(poses)) if 0 < t < len(scene) - 1]
    is_lost = any(share > CLEAR and abs(t - end) < CLEAR_FRAMES for t, share in hidden.items() for end in ends)
    if is_lost or max(hidden.values()) < MIN_HIDDEN_POINTS:
        return False
    jumps = [(t, u) for pair in pairwise(poses) for t, u in (pair, pair[::-1]) if hidden[t] - hidden[u] > MAX_SUDDEN]
    return all(hidden[t] - track.share_in(dilate(scene.masks[u], MASK_SPEED), poses[t]) <= MAX_SUDDEN for t, u in jumps)


def stands(rough: Path) -> bool:
    """Whether even a rough path tells that it never `travels`: most sightings of a moving camera are just near."""
    return rough.speed < ROUGHLY * _least_speed(rough)


def travels(path: Path, scene: Scene) -> bool:
    """Whether it soon uncovers the ground; before a moving camera, what is slower may just be nearer than that."""
    if path.is_followed:  # flow keeps it; a layer cut a surfer's spray and a camel's legs
        return False
    error = float(np.median([scene.ground_error(t) for t in path.frames[:-1]]))
    return path.speed >= max(_least_speed(path), MIN_ERRORS * error)


def _least_speed(path: Path) -> float:
    return max(MIN_TRAVEL, MIN_SHARE * path.ground_speed)


def is_whole(silhouettes: Silhouettes, outline: Outline, path: Path, scene: Scene) -> bool:
    """Whether it stands out from the ground all around, every part of it is seen at some time, and most is hidden."""
    usual, limits = silhouettes.usual, SLOW if path.speed < FAST_FROM else FAST
    if silhouettes.leaking > limits.max_leaking or usual[outline.outer].mean() < MIN_FILLED:
        return False
    hidden = np.stack([seen_through(pose, scene.masks[t], usual.shape) for t, pose in zip(path.frames, outline.poses)])
    shares, is_all_seen = hidden[:, usual].mean(1), not hidden[:, dilate(usual, AROUND)].all(0).any()
    return bool(is_all_seen and shares.max() >= max(limits.min_hidden, shares.mean() / MAX_LINGERING))
