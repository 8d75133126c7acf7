"""`along`: the detection of a mark on a route, with a place in every frame."""

from collections.abc import Iterator

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.floating.routes import Route, velocity
from vidinpaint.detection.footage import Footage

FADING = 0.2  # seconds that are masked beyond both ends of a route
LEAVING = 4.0  # the same at most, while the mark comes in or goes out at the edge of the frame


def along(route: Route, box: Box, mask: np.ndarray, footage: Footage) -> Detection:
    """mask: bool (box.height, box.width); box: relative to the corners of the route. Gaps are bridged evenly."""
    corners = {t: corner + np.array([box.x, box.y]) for t, corner in route.items()}
    corners |= dict(place for direction in (1, -1) for place in _beyond(corners, direction, box, footage))
    frames = sorted(corners)
    start, stop = frames[0], frames[-1] + 1
    xs, ys = (np.interp(range(start, stop), frames, axis) for axis in zip(*(corners[t] for t in frames)))
    path = tuple((round(x), round(y)) for x, y in zip(xs, ys))
    return Detection("mark", start, stop, Box(*path[0], box.width, box.height), mask, 1.0, path=path)


def _beyond(corners: Route, direction: int, box: Box, footage: Footage) -> Iterator[tuple[int, np.ndarray]]:
    """Frames and corners straight on from one end."""
    frames, size = sorted(corners)[::direction], np.array([box.width, box.height])
    moving, limits = direction * velocity(corners, frames), np.array([footage.width, footage.height])
    for step in range(1, footage.frames_in(LEAVING) + 1):
        t, corner = frames[-1] + direction * step, corners[frames[-1]] + step * moving
        is_leaving = ((corner < 0) & (moving < 0) | (corner + size > limits) & (moving > 0)).any()
        is_there = 0 <= t < len(footage) and ((-size < corner) & (corner < limits)).all()
        if not is_there or not (is_leaving or step <= footage.frames_in(FADING)):
            return
        yield t, corner
