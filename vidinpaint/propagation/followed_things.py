"""`follow_things`: where things that pass by an object are in every frame, also while its mask hides parts of them."""

from collections.abc import Iterator
from functools import reduce
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.threads import in_threads

TOUCHING = 6  # pixels between a thing and a mask that may hide a part of it
NEAR_MASK = 10  # pixels beside a mask whose motion is not measured
MIN_OWN = 0.2  # pixels per frame by which a thing moves relative to the ground at least
MIN_POINTS = 5  # of which the motion is the median
MIN_FRAMES, MIN_SIZES = 20, 0.5  # in which a thing is followed, and sizes of it that it travels meanwhile, at least
USUAL = 75  # percentile of its speeds that counts; a leap of a few frames is a wrong measurement
MIN_AREA = 400  # pixels, in the frame from which on it is followed
JUMP = 3.0  # pixels per frame by which a thing may change its speed from one frame to the next
MOST_LOST = 3  # frames in a row in which it cannot be measured: then the thing is hidden, or has left
MOST_POINTS, QUALITY, DISTANCE = 60, 0.02, 4  # of the corners that are followed; pixels between them
WINDOW = 13  # pixels; side of what is compared around a point
SAMPLED = 8  # pixels between the samples of the ground's motion
LEVELS = 2  # of the pyramid, above the frame itself


class FollowedThing(NamedTuple):
    """One thing in T frames.

    box     around all that was seen of it, in the frame `at`
    at      the frame to which `places` and `ground` are relative
    places  float32 (T, 2): how far (x, y) it has moved since the frame `at`, pixels; NaN where it was lost
    ground  float32 (T, 2): how far the ground beside it has
    """

    box: Box
    at: int
    places: np.ndarray
    ground: np.ndarray


class Greys:
    """Frames in which things are followed: uint8 (H, W), masked pixels interpolated smoothly, made when needed."""

    def __init__(self, frames: ReadPixels, masks: np.ndarray) -> None:
        self._frames, self._masks = frames, masks
        self._made: dict[int, np.ndarray] = {}

    def __getitem__(self, t: int) -> np.ndarray:
        if t not in self._made:
            self._made[t] = _grey(self._frames(t, Box(0, 0, *self._masks.shape[:0:-1])), self._masks[t])
        return self._made[t]

    def motion(
        self, first: int, second: int, region: np.ndarray, guess: np.ndarray, ground: np.ndarray | None = None
    ) -> np.ndarray | None:
        """float32 (2,): the median motion of points from one frame to another, pixels; None where too few are found.

        region  bool (H, W), in which the points are
        guess   float32 (2,): about how they move
        ground  float32 (2,): the motion of what does not count. Default: all points count
        """
        region = region & ~dilate(self._masks[first], NEAR_MASK)
        box = bounding_box(region)
        if box is None:
            return None
        where = region[box.slices].astype(np.uint8)
        corners = cv2.goodFeaturesToTrack(self[first][box.slices], MOST_POINTS, QUALITY, DISTANCE, mask=where)
        if corners is None:
            return None
        margin = (WINDOW << LEVELS) + int(np.abs(guess).max())
        seen = box.expanded(margin, margin, *region.shape[::-1])  # OpenCV makes pyramids of all that it is given
        corners += np.array([box.x - seen.x, box.y - seen.y], np.float32)
        start = (corners + guess).astype(np.float32)
        found, status, _ = cv2.calcOpticalFlowPyrLK(
            self[first][seen.slices], self[second][seen.slices], corners, start, winSize=(WINDOW, WINDOW),
            maxLevel=LEVELS, flags=cv2.OPTFLOW_USE_INITIAL_FLOW,
        )  # fmt: skip
        motion = (found - corners)[status[:, 0] > 0][:, 0]
        if ground is not None:
            motion = motion[np.hypot(*(motion - ground).T) > MIN_OWN]
        return median(motion).astype(np.float32) if len(motion) >= MIN_POINTS else None


def follow_things(greys: Greys, masks: np.ndarray, flow: FlowPair) -> Iterator[FollowedThing]:
    """Those of which a mask may hide a part; masks bool (T, H, W), True = the object that is removed.

    What is seen for a moment only, or hardly travels, is an error of the flow more often than a thing.
    """
    passing = flow.passing_pixels(*masks.shape[1:])
    if passing is None or not passing.any():
        return
    labels = in_threads(_labels, passing)
    for t, (label, mask) in enumerate(zip(labels, dilate(masks, TOUCHING))):
        for number in np.unique(label[mask & (label > 0)]).tolist():
            if np.count_nonzero(label == number) >= MIN_AREA:  # 0 if it was followed from an earlier frame
                thing = _follow(greys, flow, labels, t, label == number)
                if _is_certain(thing):
                    yield thing


def _labels(things: np.ndarray) -> np.ndarray:
    """The number of each connected part of bool (H, W), in as few bytes as possible."""
    count, labels = cv2.connectedComponents(things.astype(np.uint8))
    return np.asarray(labels.astype(np.min_scalar_type(count)))


def _is_certain(thing: FollowedThing) -> bool:
    way = (thing.places - thing.ground)[np.isfinite(thing.places[:, 0])]
    if len(way) < MIN_FRAMES:
        return False
    steadily = np.percentile(np.hypot(*np.diff(way, axis=0).T), USUAL) * len(way)
    return bool(min(np.hypot(*np.ptp(way, 0)), steadily) >= MIN_SIZES * np.sqrt(thing.box.area))


def _follow(greys: Greys, flow: FlowPair, labels: list[np.ndarray], at: int, region: np.ndarray) -> FollowedThing:
    """Follows what is in a region of the frame `at` both ways, and takes it out of the labels."""
    places, ground = np.full((2, len(labels), 2), np.nan, np.float32)
    places[at] = ground[at] = 0
    extent = [_box_of(region)]

    def follow(direction: int) -> None:
        seen, own, lost = region, np.zeros(2, np.float32), 0
        for t in range(at, len(labels) - 1 if direction > 0 else 0, direction):
            following = t + direction
            rest = _ground_motion(flow, t, direction, seen)
            motion = greys.motion(t, following, seen, rest + own, rest)
            if motion is None or (t != at and np.hypot(*(motion - rest - own)) > JUMP):
                lost += 1
                if lost > MOST_LOST:
                    break
            else:
                own, lost = motion - rest, 0
            places[following], ground[following] = places[t] + rest + own, ground[t] + rest
            seen = _next_region(labels[following], _moved(seen, rest + own))
            if not seen.any():
                break
            box, (x, y) = _box_of(seen), np.rint(places[following]).astype(int)
            extent.append(Box(box.x - int(x), box.y - int(y), box.width, box.height))

    in_threads(follow, (1, -1))
    labels[at][region] = 0
    return FollowedThing(reduce(Box.union, extent), at, places, ground)


def _grey(frame: np.ndarray, mask: np.ndarray) -> np.ndarray:
    whole = push_pull(frame, ~mask) if mask.any() else frame
    return np.asarray(cv2.cvtColor((np.clip(whole, 0, 1) * 255).astype(np.uint8), cv2.COLOR_RGB2GRAY))


def _ground_motion(flow: FlowPair, t: int, direction: int, region: np.ndarray) -> np.ndarray:
    """float32 (2,): where something passes by, the flow is that of the ground."""
    field, every = flow.forward[t] if direction > 0 else flow.backward[t - 1], max(1, SAMPLED // flow.step)
    samples = field[::every, ::every][region[:: every * flow.step, :: every * flow.step]]
    return median(samples).astype(np.float32) if len(samples) else np.zeros(2, np.float32)


def _box_of(region: np.ndarray) -> Box:
    box = bounding_box(region)
    assert box  # its callers have seen something
    return box


def _moved(region: np.ndarray, motion: np.ndarray) -> np.ndarray:
    move = np.array([[1, 0, motion[0]], [0, 1, motion[1]]], np.float32)
    return np.asarray(cv2.warpAffine(region.astype(np.uint8), move, region.shape[::-1]) > 0)


def _next_region(label: np.ndarray, expected: np.ndarray) -> np.ndarray:
    """What is seen where a thing is expected; taken out of the labels, so that it is followed once."""
    counts = np.bincount(label[expected])
    counts[:1] = 0
    if not counts.any():
        return expected  # hidden, or at rest for a moment
    region = label == int(counts.argmax())
    label[region] = 0
    return np.asarray(region)
