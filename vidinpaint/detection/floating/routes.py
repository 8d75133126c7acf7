"""`routes`: the ways of a mark through a clip, linked from its sightings; it may turn, jump, or be there twice."""

import math
from itertools import count

import numpy as np

Route = dict[int, np.ndarray]
"""By the frames in which a mark was seen: the corner (x, y) of its box, in pixels."""

SURE = 0.6  # clearness from which a sighting counts also where the mark has turned; below, only straight ahead
CLEAR, CLEAR_FRAMES = 0.7, 4  # clearness that a route has in so many frames, at least
FASTEST = 16.0  # pixels a frame
SLACK = 2.0  # pixels by which a prediction may be off
SWERVE, TURN = 0.3, 2.0  # more of them for each that the mark moves: on a curve, and in the frame in which it bounces
SAME = 3.0  # pixels by which two routes of one mark may differ
LATELY = 4  # sightings that tell its velocity


def routes(sightings: dict[int, np.ndarray], longest_gap: int) -> list[Route]:
    """Of `sightings`, the clearest first; a mark is lost after so many frames without one."""
    free, found = {frame: np.ones(len(places), bool) for frame, places in sightings.items()}, []
    firsts = [(t, n) for t, places in sightings.items() for n in np.flatnonzero(places[:, 2] >= CLEAR)]
    for frame, number in sorted(firsts, key=lambda first: -sightings[first[0]][first[1], 2]):
        if free[frame][number]:
            route, free[frame][number] = {frame: sightings[frame][number]}, False
            for direction in (1, -1):
                _go_on(route, direction, sightings, free, longest_gap)
            if sum(clearness >= CLEAR for _, _, clearness in route.values()) >= CLEAR_FRAMES:
                found.append({t: route[t][:2] for t in sorted(route)})
    return found


def runs_along(route: Route, other: Route) -> bool:
    """Whether two are at the same place in some frames."""
    return sum(math.dist(route[t], other[t]) <= SAME for t in route.keys() & other.keys()) >= LATELY


def velocity(route: Route, frames: list[int]) -> np.ndarray:
    """(2,): pixels a frame, at the last of some frames of a route; 0 for a single one."""
    first, last = frames[-LATELY:][0], frames[-1]
    return np.asarray((route[last][:2] - route[first][:2]) / (last - first or 1))


def _go_on(
    route: Route, direction: int, sightings: dict[int, np.ndarray], free: dict[int, np.ndarray], longest_gap: int
) -> None:
    """Continue a route at one end, in place, with sightings that are then no longer free."""
    frames = sorted(route)[::direction]
    for t in count(frames[-1] + direction, direction):
        gap, last, moving = abs(t - frames[-1]), route[frames[-1]][:2], velocity(route, frames)
        if t not in sightings or gap > (longest_gap if len(frames) >= LATELY else 1):
            return
        off, speed = np.hypot(*(sightings[t][:, :2] - last - direction * gap * moving).T), math.hypot(*moving)
        reach = SLACK + (TURN + SWERVE * gap) * speed if len(frames) >= LATELY else FASTEST
        fits = free[t] & (off <= np.where(sightings[t][:, 2] >= SURE, reach, SLACK + SWERVE * speed))
        if fits.any():
            route[t], free[t][fits.argmax()] = sightings[t][fits.argmax()], False
            frames.append(t)
