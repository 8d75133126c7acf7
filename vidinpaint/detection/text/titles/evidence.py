"""`is_title`: whether a line that moves was laid over the footage.

Text of the scene moves with what it is written on. A title does not, and either the picture moves right beside its
letters, or it comes or goes while that remains.
"""

from itertools import pairwise

import numpy as np

from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.glyphs import BESIDE
from vidinpaint.detection.text.overlay import CORES, is_centred, moments_alone, moves_behind
from vidinpaint.detection.text.titles.camera import moves_with_camera
from vidinpaint.detection.text.titles.title import Title
from vidinpaint.numerics.affine import seen_through
from vidinpaint.numerics.correlation import correlation
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import dilate

LEAST_WAY = 2.0  # pixels that a corner of the line moves, at least
INSIDE = 0.75  # of a line that is in the frame as it comes or goes, at least
APART = 0.2  # seconds between frames that are compared
DETAIL, FLAT = 0.1, 1.0  # heights of a line: what is finer tells how its surroundings move, from so many grey levels
ALONG, BETTER = 0.2, 0.05
"""Correlation of the surroundings along the line's motion from which they share it, and its lead over that at rest."""


def is_title(title: Title, grey: np.ndarray, footage: Footage) -> bool:
    """grey: uint8 (T, h, w), the pictures of its way."""
    if np.ptp([*map(title.corners, title.shown)], axis=0).max() < LEAST_WAY:
        return False
    glyphs, shown = title.glyphs, title.shown
    beside = glyphs.beside(title.look.track.box.height)
    if not beside.any():
        return False
    cuts = {moment for shot in footage.shots for moment in shot}
    ends = {end for end, frame in ((shown.start, shown[0]), (shown.stop, shown[-1])) if _is_in(title, frame, footage)}
    parts = glyphs.statistics, glyphs.strokes, beside
    alone = (ends - cuts).intersection(moments_alone(*parts))
    placed = ends - cuts or all(is_centred(track.box, footage) for track in title.way.tracks)
    if not (alone or (placed and moves_behind(*parts, CORES))):
        return False
    return not _moves_with_scene(title, grey, footage) and not moves_with_camera(title, footage)


def _is_in(title: Title, frame: int, footage: Footage) -> bool:
    """Text of the scene comes and goes, too: at the edge of the frame."""
    corners = title.corners(frame)
    inside = np.ptp(corners.clip(0, (footage.width, footage.height)), axis=0)
    return bool(inside.prod() > INSIDE * np.ptp(corners, axis=0).prod())


def _moves_with_scene(title: Title, grey: np.ndarray, footage: Footage) -> bool:
    frames = title.shown[:: max(1, footage.frames_in(APART))]
    moving = [pair for pair in pairwise(frames) if np.abs(np.subtract(*map(title.corners, pair))).max() >= 1]
    if not moving:
        moving = [(title.shown[0], title.shown[-1])]
    along, resting = np.transpose([_correlations(title, grey, *pair) for pair in moving])
    return bool(np.median(along) > ALONG and np.median(along - resting) > BETTER)


def _correlations(title: Title, grey: np.ndarray, *frames: int) -> tuple[float, float]:
    """Of the surroundings in two frames: if they have moved as the line has, and if they have stayed."""
    look, mask, height = title.look, ~title.glyphs.background, title.look.track.box.height
    first, second = (frame - title.way.frames.start for frame in frames)
    stayed = seen_through(title.maps[first], grey[second, ..., None], mask.shape)
    moved = seen_through(np.linalg.inv(title.maps[second]) @ title.maps[first], mask, mask.shape)
    free = ~dilate(mask | moved, round(BESIDE * height))
    pictures = (one.astype(np.float32) for one in (look.grey[first], look.grey[second], stayed))
    before, *after = ((one - local_mean(one, free, DETAIL * height))[free] for one in pictures)
    if not free.any() or before.std() < FLAT:
        return 0.0, 0.0
    return correlation(before, after[0]), correlation(before, after[1])
