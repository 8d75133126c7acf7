"""`starts`: the ways on which what a box holds may go on, for some frames before or after it.

The box also holds ground, which moves in its own way. So each even motion is tried, and those count with which the
edges in the box go on, but not those around it.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.floating.edges import edges_of
from vidinpaint.detection.floating.pattern import Pattern
from vidinpaint.detection.floating.routes import Route
from vidinpaint.detection.floating.sightings import best_places
from vidinpaint.detection.footage import Footage
from vidinpaint.numerics.resampling import shifted

STEPS = 8  # frames that are compared with that of the box
STRIDES = 1, -1, 4, -4  # frames between them: a slow mark needs longer to leave its ground, and any may turn
REACH = 96  # pixels that it moves in all steps, at most
MOVES, APART = 2, [4, 4]  # that count for each stride, and pixels by which they differ
AROUND = 12  # pixels of ground
GROUND = 1.5  # times that this counts against the box


def starts(footage: Footage, frame: int, box: Box) -> list[Route]:
    """Routes of the corner of a box in a frame; none in a clip of one frame."""
    ways = [range(frame, len(footage) if stride > 0 else -1, stride)[: STEPS + 1] for stride in STRIDES]
    ways = [way for way in ways if len(way) == max(map(len, ways)) > 1]
    margin = REACH + AROUND
    corner, size = np.array([box.x, box.y]) - margin, (box.width + 2 * margin, box.height + 2 * margin)
    edges = {t: shifted(edges_of(footage.rgb(t, t + 1)[0]), corner, size) for t in sorted({frame}.union(*ways))}
    pattern = Pattern(_against_ground(edges[frame][REACH:-REACH, REACH:-REACH]), size[::-1])
    return [
        dict(zip(way, np.linspace(0, move, len(way)) + np.array([box.x, box.y])))
        for way in ways
        for move in _best_moves([pattern.shares(edges[t]) for t in way[1:]])
    ]


def _against_ground(edges: np.ndarray) -> np.ndarray:
    """The edges of the box, and the opposite of those `AROUND` it."""
    is_inside = np.zeros((*edges.shape[:2], 1), bool)
    is_inside[AROUND:-AROUND, AROUND:-AROUND] = True
    return np.where(is_inside, edges, edges * np.float32(-GROUND * is_inside.sum() / (~is_inside).sum()))


def _best_moves(shares: list[np.ndarray]) -> np.ndarray:
    """(`MOVES`, 2): dx and dy up to the last step, from the shares in each; later ones tell more, and count more."""
    total = np.zeros_like(shares[0])
    for step, values in enumerate(shares, 1):
        part = step / len(shares)
        to_step = np.column_stack([part * np.eye(2), [REACH * (1 - part)] * 2])
        total += part * cv2.warpAffine(values, to_step, total.shape, flags=cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP)
    return np.asarray(best_places(total, MOVES, APART)[:, :2] - REACH)
