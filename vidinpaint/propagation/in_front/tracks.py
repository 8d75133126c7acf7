"""`gaps_in` and `follow`: what is in front cuts a gap into the masks; what that shows is followed in time."""

from collections.abc import Iterator
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import shifted
from vidinpaint.propagation.in_front.scene import Scene, corner_of

LAG = 3  # frames before and after in which the masks cover a gap
MIN_GAP = 40  # pixels
FASTEST, CHANGE = 24, 3  # pixels per frame, and by how many that may change from one frame to the next
SLOWEST = 1.0  # pixels per frame by which it moves against the background and the object
NOISE, BETTER = 2 / 255, 0.5  # added to the error of its motion; share of that of other motions that this may be
MASKED = 0.4  # share of it that the masks of those frames may cover; more: a limb that one mask has missed
LOST = 3.0  # times its first error, at which it is lost
LEAVING = 4  # frames for which it is taken to go on at the edge of the picture, where its other parts still show
MIN_FRAMES = 6


class Track(NamedTuple):
    """part bool (h, w) of a thing; corners float64 (n, 2): (x, y) of that in the frames from `first` on."""

    part: np.ndarray
    first: int
    corners: np.ndarray


def gaps_in(scene: Scene, t: int, known: np.ndarray) -> Iterator[tuple[Box, np.ndarray]]:
    """What the masks cover before and after a frame, but not in it: box and bool (h, w); not the known, bool (H, W)."""
    if np.isnan(scene.centres[[t - LAG, t, t + LAG]]).any():
        return
    way, size = (scene.centres[t + LAG] - scene.centres[t - LAG]) / 2, known.shape[::-1]
    before, after = (shifted(scene.masks[t + side * LAG], side * way, size) for side in (-1, 1))
    gaps = before & after & ~dilate(scene.masks[t] | known, 1)
    _, labels, sizes, _ = cv2.connectedComponentsWithStats(gaps.view(np.uint8))
    for label in 1 + np.flatnonzero(sizes[1:, cv2.CC_STAT_AREA] >= MIN_GAP):
        box = Box(*sizes[label, :4].tolist()).expanded(1, 1, *size)
        yield box, dilate(labels[box.slices] == label, 1)


def follow(scene: Scene, t: int, box: Box, part: np.ndarray) -> Track | None:
    """The track of what a gap shows; None if that is the background or the object, or if it is soon lost."""
    corner, size = corner_of(box), part.shape[::-1]

    def errors(motion: np.ndarray) -> list[float]:
        return [float(scene.error(t, corner, size, lag, lag * motion)[part].mean()) for lag in (-2, 2)]

    known = scene.known_motions(t, corner + np.divide(size, 2))
    most = BETTER * min(min(errors(motion)) for motion in known) - NOISE
    if most < 0:
        return None
    motion = scene.way(t, corner, part, 1, np.zeros(2), FASTEST)
    motion = scene.way(t, corner, part, 2, 2 * motion, CHANGE) / 2
    error = max(errors(motion))
    if error > most or np.linalg.norm(known - motion, axis=1).min() < SLOWEST:
        return None
    if any(shifted(scene.masks[t + lag], corner + lag * motion, size)[part].mean() > MASKED for lag in (-LAG, LAG)):
        return None
    before, after = ([*_corners(scene, t, corner, part, step, motion, LOST * (error + NOISE))] for step in (-1, 1))
    corners = np.array([*before[::-1], corner, *after])
    return Track(part, t - len(before), corners) if len(corners) >= MIN_FRAMES else None


def _corners(
    scene: Scene, t: int, corner: np.ndarray, part: np.ndarray, step: int, motion: np.ndarray, most: float
) -> Iterator[np.ndarray]:
    """Of a part in the frames after (step 1) or before (-1) t, while it differs by at most `most`."""
    way, size = step * motion, part.shape[::-1]
    while 0 <= t + step < len(scene):
        in_view = part & scene.in_view(corner + way, size)
        if 2 * np.count_nonzero(in_view) < np.count_nonzero(part):
            yield from (corner + way * ahead for ahead in range(1, LEAVING + 1) if 0 <= t + step * ahead < len(scene))
            return
        way = scene.way(t, corner, in_view, step, way, CHANGE)
        if scene.error(t, corner, size, step, way)[in_view].mean() > most:
            return
        t, corner = t + step, corner + way
        yield corner
