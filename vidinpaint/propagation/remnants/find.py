"""`find_remnants`: the spots that are small, stay with the masks, and stand out from a ground that is well known.

Somebody who passes by, or a ball, is such a spot for a moment, too. So spots are followed from frame to frame, and each
track is judged as a whole; that also keeps a remnant from blinking. In doubt it stays: nobody has marked it.
"""

from collections.abc import Sequence
from itertools import chain, compress

import numpy as np

from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.remnants.elsewhere import is_seen_elsewhere
from vidinpaint.propagation.remnants.empty_ground import TOUCHING, EmptyGround
from vidinpaint.propagation.remnants.spots import Spot

USUAL_AREA, USUAL_WEIGHT = 0.15, 0.0004
"""Of a track, relative to the object and to the frame. Without the second, people far behind a large object went."""
FREE_DOUBT, FEW, THEN = 0.9, 5, 24  # of a spot that counts as a thing of its own; their number; frames around a track
USUAL_DOUBT, MAX_DOUBT = 0.7, 1.1  # of a track, and of a spot in it that is removed
MAX_STEP, MAX_GROWTH, MAX_CHANGE = 32, 3.0, 60
"""From frame to frame: pixels that a spot moves, the factor of its area, and grey levels; all together less."""
LOOKED_FOR = 3  # spots of a track, in other frames
GAP = 2  # frames from one spot of a track to the next, at most


def find_remnants(spots: Sequence[Sequence[Spot]], ground: EmptyGround, area: float, frame_area: float) -> list[Spot]:
    """Among the spots of consecutive frames; area, frame_area: pixels of the object, and of a whole frame."""
    free = [spot for spot in chain(*spots) if spot.clearance > TOUCHING + 1 and spot.doubt < FREE_DOUBT]
    tracks = [track for track in _tracks(spots) if _clings(track, area, frame_area) and _is_rare(track, free)]
    tracks = [*compress(tracks, in_threads(lambda track: not _is_of_scene(track, ground), tracks))]
    return [spot for spot in chain(*tracks) if spot.doubt < MAX_DOUBT]


def _clings(track: list[Spot], area: float, frame_area: float) -> bool:
    """Whether it always touches the masks, and is small; the larger it is, the less doubt is allowed."""
    if any(spot.clearance > TOUCHING for spot in track):
        return False
    shares = np.array([(spot.area / area, spot.weight / frame_area) for spot in track])
    usual, doubt = np.median(shares, 0), np.median([spot.doubt for spot in track])
    is_small = (np.maximum(usual, shares.max(0) / MAX_GROWTH) < (USUAL_AREA, USUAL_WEIGHT)).all()
    return bool(is_small and doubt + usual[0] < USUAL_DOUBT)


def _is_rare(track: list[Spot], free: list[Spot]) -> bool:
    """Not if spots of its size are also apart from the masks at that time, as fish, snow or distant people are."""
    area, times = np.median([spot.area for spot in track]), range(track[0].t - THEN, track[-1].t + THEN + 1)
    return bool(sum(spot.t in times and 1 / MAX_GROWTH < spot.area / area < MAX_GROWTH for spot in free) <= FEW)


def _is_of_scene(track: list[Spot], ground: EmptyGround) -> bool:
    clearest = sorted(track, key=lambda spot: spot.doubt)[:LOOKED_FOR]
    return 2 * sum(is_seen_elsewhere(spot, ground) for spot in clearest) >= len(clearest)


def _tracks(spots: Sequence[Sequence[Spot]]) -> list[list[Spot]]:
    """The most similar pairs of a track's end and a new spot are joined first."""
    tracks: list[list[Spot]] = []
    recent: list[list[Spot]] = []
    for new in filter(None, spots):
        t, free = new[0].t, dict(enumerate(new))
        recent = [track for track in recent if t - track[-1].t <= GAP]
        costs = np.linalg.norm(_features([track[-1] for track in recent])[:, None] - _features(new), axis=2)
        for row, column in sorted(np.argwhere(costs < 1).tolist(), key=lambda pair: costs[*pair]):
            if column in free and recent[row][-1].t < t:
                recent[row].append(free.pop(column))
        begun = [[spot] for spot in free.values()]
        tracks += begun
        recent += begun
    return tracks


def _features(spots: Sequence[Spot]) -> np.ndarray:
    """float64 (N, 6): place, size and colour, in units of how much they may change."""
    centres = [(spot.box.x + spot.box.width / 2, spot.box.y + spot.box.height / 2) for spot in spots]
    rows = [(*centre, np.log(spot.area), *spot.colour) for centre, spot in zip(centres, spots)]
    return np.asarray(np.reshape(rows, (-1, 6)) / [MAX_STEP, MAX_STEP, np.log(MAX_GROWTH), *[MAX_CHANGE * 3**0.5] * 3])
