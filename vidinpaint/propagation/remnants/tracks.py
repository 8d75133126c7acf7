"""`tracks_of`: spots, followed from frame to frame by their place, size and colour."""

from collections.abc import Sequence

import numpy as np

from vidinpaint.propagation.remnants.spots import Spot

MAX_STEP, MAX_GROWTH, MAX_CHANGE = 32, 3.0, 100
"""From frame to frame: pixels that a spot moves, the factor of its area, and the distance in RGB; all together less."""
GAP = 2  # frames from one spot of a track to the next, at most

Track = list[Spot]


def tracks_of(spots: Sequence[Sequence[Spot]]) -> list[Track]:
    """Of consecutive frames. The most similar pairs of a track's end and a new spot are joined first."""
    tracks: list[Track] = []
    recent: list[Track] = []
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


def looks_of(spots: Sequence[Spot]) -> np.ndarray:
    """float64 (N, 4): size and colour, in units of how much they may change."""
    rows = np.reshape([(np.log(spot.area), *spot.colour) for spot in spots], (-1, 4))
    return np.asarray(rows / [np.log(MAX_GROWTH), *[MAX_CHANGE] * 3])


def centres_of(spots: Sequence[Spot]) -> np.ndarray:
    """float64 (N, 2): (x, y) in pixels."""
    boxes = (spot.box for spot in spots)
    return np.reshape([(box.x + box.width / 2, box.y + box.height / 2) for box in boxes], (-1, 2))


def _features(spots: Sequence[Spot]) -> np.ndarray:
    return np.hstack([centres_of(spots) / MAX_STEP, looks_of(spots)])
