"""`routes`: the ways of a mark through a clip, linked from its sightings; it may turn, jump, or be there twice."""

from itertools import count

import numpy as np

Route = dict[int, np.ndarray]
"""By the frames in which a mark was seen: the corner (x, y) of its box, in pixels."""

SURE = 0.6  # clearness from which a sighting counts wherever the mark can have got; below, only straight ahead
CLEAR, CLEAR_FRAMES = 0.7, 4  # clearness that a route has in so many frames, at least
FASTEST = 16.0  # pixels a frame
SLACK, SWERVE = 2.0, 0.3  # of a prediction: pixels, and pixels for each that the mark moves
LATELY = 4  # sightings that tell its velocity


def routes(sightings: dict[int, np.ndarray], longest_gap: int) -> list[Route]:
    """Of `sightings`, the clearest first; a mark is lost after so many frames without one."""
    free, found = {frame: list(places) for frame, places in sightings.items()}, []
    firsts = [(frame, place) for frame, places in free.items() for place in places if place[2] >= CLEAR]
    for frame, place in sorted(firsts, key=lambda first: -first[1][2]):
        if _take(free[frame], place):
            route = {frame: place}
            for direction in (1, -1):
                route |= _onwards(free, route, direction, longest_gap)
            if sum(clearness >= CLEAR for _, _, clearness in route.values()) >= CLEAR_FRAMES:
                found.append({t: route[t][:2] for t in sorted(route)})
    return found


def runs_along(route: Route, other: Route) -> bool:
    """Whether two are at the same place in some frames."""
    return sum(_is_near(route[t], other[t], SLACK + 1) for t in route.keys() & other.keys()) >= LATELY


def velocity(route: Route, frames: list[int]) -> np.ndarray:
    """(2,): pixels a frame, at the last of some frames of a route; 0 for a single one."""
    first, last = frames[-LATELY:][0], frames[-1]
    return np.asarray((route[last][:2] - route[first][:2]) / (last - first or 1))


def _onwards(free: dict[int, list[np.ndarray]], route: Route, direction: int, longest_gap: int) -> Route:
    """The route, continued at one end with sightings that are then no longer free."""
    route, frames = dict(route), sorted(route)[::direction]
    for t in count(frames[-1] + direction, direction):
        gap, last, moving = abs(t - frames[-1]), route[frames[-1]][:2], velocity(route, frames)
        if t not in free or gap > (longest_gap if len(frames) >= LATELY else 1):
            break
        speed = float(np.hypot(*moving))
        anywhere = last, SLACK + 2 * gap * speed if len(frames) >= LATELY else FASTEST
        ahead = last + moving * (t - frames[-1]), SLACK + SWERVE * speed
        for place in free[t]:
            if _is_near(place, *(anywhere if place[2] >= SURE else ahead)):
                route[t] = place
                frames.append(t)
                _take(free[t], place)
                break
    return route


def _is_near(place: np.ndarray, other: np.ndarray, pixels: float) -> bool:
    return bool(np.hypot(*(place[:2] - other)) <= pixels)


def _take(places: list[np.ndarray], place: np.ndarray) -> bool:
    """Remove a place from the list; whether it was there."""
    before = len(places)
    places[:] = [other for other in places if other is not place]
    return len(places) < before
