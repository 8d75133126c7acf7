"""`silhouettes_of`: exactly what belongs to a thing in each frame: what differs from the ground before and after it."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.affine import seen_through
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.morphology import closed, dilate, erode, parts_at
from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.layers.outline import Outline
from vidinpaint.propagation.layers.path import Path
from vidinpaint.propagation.layers.scene import Scene

DISTANCES = (1, 2, 3, 5, 8, 12, 17, 24, 32)  # frames to those in which the ground is looked for
DIFFERENT, NOT_FOUND = 20, 255  # levels
USUALLY = 0.5  # share of the frames; such a pixel belongs to the thing also where the ground has its colour
CLOSED, BESIDE = np.ones((5, 5), np.uint8), np.ones((3, 3), np.uint8)
RIM = 2  # pixels
CROWDED = 0.08  # `leaking` of a frame in which somebody else is beside the thing: its usual shape is all that counts


class Silhouettes(NamedTuple):
    """In the picture of an `Outline`.

    shapes, visible  bool (N, h, w): the thing in each frame of its path, and where the frame shows anything
    usual            bool (h, w): the thing in most of them
    leaking          share of the outline's rim that differs from the ground, too: it is restless, or the thing goes on
    """

    shapes: np.ndarray
    visible: np.ndarray
    usual: np.ndarray
    leaking: float


def silhouettes_of(outline: Outline, path: Path, scene: Scene) -> Silhouettes:
    poses, outer, inner = outline
    frames = scene.visible[path.frames.start : path.frames.stop]
    clear = [frame & ~seen_through(pose, outer, frame.shape) for frame, pose in zip(frames, np.linalg.inv(poses))]
    visible = np.stack([seen_through(pose, frame, outer.shape) for frame, pose in zip(frames, poses)])
    differences = stacked(lambda n: _difference(n, outline, path, scene, clear), range(len(poses)))
    known = visible & (differences != NOT_FOUND)
    differing = known & (differences > DIFFERENT)
    share = (differing.sum(0) + inner) / (known.sum(0) + 1)
    usual = cv2.GaussianBlur(share, (0, 0), 1) > USUALLY
    core, near = erode(usual, 1, "square"), dilate(usual, RIM)
    rim = outer & dilate(np.pad(~outer, 1, constant_values=True), RIM)[1:-1, 1:-1]
    compared = known[:, rim].sum(1) + 1
    leaks = (differing[:, rim].sum(1) + 1) / compared

    def shape(differing: np.ndarray, known: np.ndarray, leak: float) -> np.ndarray:
        found = (differing & near if leak > CROWDED else differing) | (usual & ~known) | core
        return parts_at(core, closed(found, CLOSED))

    leaking = float(np.median(leaks.repeat(compared)))
    return Silhouettes(np.stack([*map(shape, differing, known, leaks)]), visible, usual, leaking)


def _difference(n: int, outline: Outline, path: Path, scene: Scene, clear: list[np.ndarray]) -> np.ndarray:
    """uint8 (h, w): of the path's frame n from the nearest that are clear of the thing; these may be a pixel off."""
    shape, on_ground = outline.outer.shape, np.linalg.inv(path.ground[n]) @ outline.poses[n]
    picture = seen_through(outline.poses[n], scene.frame(path.frames[n]), shape)
    least = np.full(shape, NOT_FOUND, np.float32)
    for direction in (1, -1):
        wanted = outline.outer.copy()
        for other in (n + direction * distance for distance in DISTANCES):
            if not (0 <= other < len(clear) and wanted.any()):
                break
            way = path.ground[other] @ on_ground
            found, ground = (
                wanted & seen_through(way, clear[other], shape),
                seen_through(way, scene.frame(path.frames[other]), shape),
            )
            nearest = cv2.min(cv2.max(picture, cv2.erode(ground, BESIDE)), cv2.dilate(ground, BESIDE))
            np.minimum(least, channel_max(cv2.absdiff(picture, nearest)), out=least, where=found)
            wanted &= ~found
    return least.astype(np.uint8)
