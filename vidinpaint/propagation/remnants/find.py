"""`find_remnants`: the spots that are small, stay with the masks, and stand out from a ground that is well known.

Somebody who passes by, or a ball, is such a spot for a moment, too. So each track of spots is judged as a whole, which
also makes a remnant blink less. In doubt it stays: nobody has marked it.
"""

from functools import cache, partial
from itertools import chain
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.remnants.elsewhere import is_seen_elsewhere
from vidinpaint.propagation.remnants.empty_ground import TOUCHING, EmptyGround
from vidinpaint.propagation.remnants.spots import Spot, spots_in
from vidinpaint.propagation.remnants.tracks import MAX_GROWTH, Track, centres_of, looks_of, tracks_of


class Limits(NamedTuple):
    """Of the medians of a track: its area relative to the object's, its weight relative to the frame's, its doubt."""

    area: float
    weight: float
    doubt: float


STRICT = Limits(0.15, 0.00025, 0.6)  # with more weight, people far behind a large object were removed
CARRIED = Limits(0.2, 0.001, 1.2)
PROMISING, EVERY = CARRIED._replace(doubt=0.75), 4  # of a spot for which all frames are searched; frames
MORE_DOUBT = 0.4  # that single spots of a track may have
MIN_FRAMES, MIN_WAY, MAX_SLIP = 6, 16, 0.4  # of what is carried; pixels over the ground; share of these
FREE_DOUBT, FEW, THEN = 0.9, 5, 24  # of a spot that counts as a thing of its own; their number; frames around a track
LOOKED_FOR = 3  # spots of a track, in other frames


class Removed(NamedTuple):
    """The object: its centres float (T, 2), NaN without a mask; its usual pixels, and those of a whole frame."""

    centres: np.ndarray
    area: float
    frame_area: float


def find_remnants(ground: EmptyGround, frames: range, removed: Removed) -> list[Spot]:
    """In consecutive frames that are inpainted. Most removals have none, which a few of the frames tell."""
    spots_of = cache(partial(spots_in, ground))
    sampled = (spot for spot in chain(*in_threads(spots_of, frames[::EVERY])) if spot.clearance <= TOUCHING)
    if not any(_within(PROMISING, [spot], removed) for spot in sampled):
        return []
    spots = in_threads(spots_of, frames)
    free = [spot for spot in chain(*spots) if spot.clearance > TOUCHING + 1 and spot.doubt < FREE_DOUBT]

    def judged(track: Track) -> Track:
        is_carried = _is_carried(track, ground, removed)
        track = _within(CARRIED if is_carried else STRICT, track, removed)
        return track if track and (is_carried or _is_rare(track, free)) and not _is_of_scene(track, ground) else []

    touching = (track for track in tracks_of(spots) if all(spot.clearance <= TOUCHING for spot in track))
    return [*chain(*in_threads(judged, touching))]


def _within(limits: Limits, track: Track, removed: Removed) -> Track:
    """Its spots that can be removed; none unless the track keeps the limits. A large one may have less doubt."""
    shares = np.array([(spot.area / removed.area, spot.weight / removed.frame_area) for spot in track])
    usual, doubt = np.median(shares, 0), np.median([spot.doubt for spot in track])
    is_small = (np.maximum(usual, shares.max(0) / MAX_GROWTH) < (limits.area, limits.weight)).all()
    is_clear = doubt + usual[0] < limits.doubt
    return [spot for spot in track if is_small and is_clear and spot.doubt < limits.doubt + MORE_DOUBT]


def _is_carried(track: Track, ground: EmptyGround, removed: Removed) -> bool:
    """Whether it keeps its place on the object, while it goes a long way over the ground."""
    if len(track) < MIN_FRAMES:
        return False
    middle = track[len(track) // 2].t
    on_ground = [
        cv2.perspectiveTransform(np.array([[spot.region.shape[::-1]]]) / 2, ground.way(spot.t, spot.box, middle))[0, 0]
        for spot in track
    ]
    on_object = centres_of(track) - removed.centres[[spot.t for spot in track]]
    way, slip = (np.sqrt(12 * np.var(places, 0).sum()) for places in (on_ground, on_object))  # of a straight way
    return bool(way > MIN_WAY and slip < MAX_SLIP * way)


def _is_rare(track: Track, free: list[Spot]) -> bool:
    """Not if similar spots are also apart from the masks at that time, as fish, snow or distant people are."""
    others = looks_of([spot for spot in free if track[0].t - THEN <= spot.t <= track[-1].t + THEN])
    return bool(np.count_nonzero(np.linalg.norm(others - np.median(looks_of(track), 0), axis=1) < 1) <= FEW)


def _is_of_scene(track: Track, ground: EmptyGround) -> bool:
    clearest = sorted(track, key=lambda spot: spot.doubt)[:LOOKED_FOR]
    return 2 * sum(is_seen_elsewhere(spot, ground) for spot in clearest) >= len(clearest)
