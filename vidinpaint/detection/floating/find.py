"""`find_floating`: a mark that drifts, bounces or scrolls over the picture without changing its shape.

1. The frames beside that of the box give a first idea of the mark's edges (`starts`, `steady_view`).
2. By these it is followed for some seconds (`sightings`, `routes`), where other grounds make the idea exact.
3. It is looked for in the whole clip, and gets its mask (`outline`) in each frame (`paths`).
"""

from dataclasses import replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.floating.changes import changes_of
from vidinpaint.detection.floating.outline import outline
from vidinpaint.detection.floating.paths import along
from vidinpaint.detection.floating.routes import Route, routes, runs_along
from vidinpaint.detection.floating.sightings import sightings
from vidinpaint.detection.floating.starts import starts
from vidinpaint.detection.floating.steady_view import AROUND, INSIDE, SteadyView
from vidinpaint.detection.footage import Footage, ReadFrames
from vidinpaint.detection.marks.sampling import reduced
from vidinpaint.numerics.correlation import correlation
from vidinpaint.numerics.resampling import repeated

LOWEST, LONGEST = 24, 640  # pixels: frames are reduced as long as the box stays so high, and they stay so long
NEARBY = 3.0  # seconds before and after the box
LONGEST_GAP = 2.0  # seconds in which a mark may not show, as a white one before the sky
ALIKE = 0.45  # correlation of the mean edges on a route with the mark's; things of the scene mostly stay below 0.4


def find_floating(footage: Footage, frame: int, box: Box) -> list[Detection]:
    """One detection for each route of the mark that a box holds in a frame; none if it holds no such thing."""
    factor = max(1, min(min(box.width, box.height) // LOWEST, max(footage.width, footage.height) // LONGEST))
    small, box = _reduced(footage, factor), Box(*(value // factor for value in (box.x, box.y, box.width, box.height)))
    found = _routes(small, frame, box)
    if not found or not (mask := outline(SteadyView(small, found, box))).any():
        return []
    mask = repeated(mask, factor, *(factor * side for side in mask.shape))
    mark = trimmed(Box(-factor * AROUND, -factor * AROUND, *mask.shape[::-1]), mask)
    enlarged = ({t: factor * corner for t, corner in route.items()} for route in found)
    return sorted((along(route, *mark, footage) for route in enlarged), key=Detection.frames)


def _routes(footage: Footage, frame: int, box: Box) -> list[Route]:
    """What rests is only taken out if need be: a slow mark leaves a ghost in the usual picture."""
    for seen in footage, changes_of(footage):
        route = _first_route(seen.for_step(0), frame, box)
        if route and outline(SteadyView(footage, [route], box)).any():
            edges = SteadyView(seen, [route], box).lasting
            found = _searched(seen, edges, range(len(footage)))
            return [one for one in found if correlation(SteadyView(seen, [one], box).edges[INSIDE], edges) > ALIKE]
    return []


def _first_route(footage: Footage, frame: int, box: Box) -> Route:
    """That of what a box holds, `NEARBY`; empty in a clip of one frame."""
    start = max(starts(footage, frame, box), key=lambda route: SteadyView(footage, [route], box).recognised, default={})
    reach = footage.frames_in(NEARBY)
    frames = range(max(0, frame - reach), min(len(footage), frame + reach + 1))
    found = _searched(footage, SteadyView(footage, [start], box).lasting, frames) if start else []
    return next((route for route in found if runs_along(route, start)), start)


def _searched(footage: Footage, edges: np.ndarray, frames: range) -> list[Route]:
    return routes(sightings(footage, edges, frames), footage.frames_in(LONGEST_GAP))


def _reduced(footage: Footage, factor: int) -> Footage:
    def smaller(read: ReadFrames) -> ReadFrames:
        return lambda start, stop: np.stack([reduced(picture, factor) for picture in read(start, stop)])

    height, width = footage.height // factor, footage.width // factor
    return replace(
        footage, height=height, width=width, rgb=smaller(footage.rgb), grey=smaller(footage.grey), warmth=None
    )
