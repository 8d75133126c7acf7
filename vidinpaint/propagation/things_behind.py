"""`show_things_behind`: what travels past behind a removed object is shown whole.

Somebody walks behind the person who is removed. In every frame the mask hides another part of her, which other frames
show: not where it is now, but at the same place of her body. So it is looked for along her own motion, not along that
of the ground. A pixel belongs to her if it moves as she does, and not as the ground does.
"""

from functools import cached_property

import cv2
import numpy as np

from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import shifted
from vidinpaint.numerics.threads import in_threads, one_opencv_thread
from vidinpaint.propagation.followed_things import FollowedThing, Greys, follow_things

FRINGE = 6  # pixels beside a mask that show the removed object's shadow and soft edge
APART, FARTHEST = 10.0, 16  # pixels that a thing has moved over the ground between frames that are compared; frames
AVERAGED = 5  # pixels; size of the neighbourhoods that are compared
LEAST = 12.0  # difference, of 255 for each colour, by which one motion explains a pixel better than the other
EVERY = 4  # frames between those that tell whether there is a thing
MIN_AREA = 0.05  # of the box around a thing: less are errors
CLOSED = np.ones((9, 9), np.uint8)
EDGE = 2  # pixels around it that its colours have mixed with
STANDING = np.ones((7, 7), np.uint8)  # what stands before a thing is larger
REACH, FAR = 48, 60.0  # frames between a hidden part and its source: at most, and by which one is taken reluctantly
STEADY = 1.3  # times that the source of the frame before is preferred
MIN_PIXELS, SOURCES = 40, 3  # of a hidden part that is shown, and frames of which it is made
MOST_HIDDEN = 4.0  # times as much as the frame itself shows: where more is hidden, its place is a guess
MOST_DRIFT = 8.0  # pixels by which a thing that is followed may have been lost
DIFFERENT = 14  # of 255: less does not tell a thing from the ground
MIN_DIFFERENT = 0.1  # of its pixels; a road had up to .03


def show_things_behind(
    frames: ReadPixels, masks: np.ndarray, flow: FlowPair, completed: np.ndarray, owned: slice
) -> np.ndarray:
    """Adds to completed frames, in place, the hidden parts of what passes by; returns where, bool (t, H, W).

    frames     reads T of them, of one exposure; masked pixels are never read
    masks      bool (T, H, W), True = the object that is removed
    flow       between the T frames, of the background where something passes by
    completed  float32 (t, H, W, 3): the frames `owned`, with the background in place of masks and passing things
    """
    shown, greys, hidden = np.zeros(completed.shape[:3], bool), Greys(frames, masks), dilate(masks, FRINGE)
    with one_opencv_thread():
        for thing in follow_things(greys, masks, flow):
            layer = _Layer(thing, frames, hidden, greys)
            if layer.is_thing() and layer.stands_out(completed, owned):
                for number, t in enumerate(range(owned.start, owned.stop)):
                    layer.complete(t, masks[t], completed[number], shown[number])
    return shown


class _Layer:
    """A thing as the frames show it, each shifted so that it stands still: h x w pixels around it."""

    def __init__(self, thing: FollowedThing, frames: ReadPixels, hidden: np.ndarray, greys: Greys) -> None:
        self._places, self._ground = thing.places, thing.ground
        self._corner, self._shape = np.array([thing.box.x, thing.box.y]), (thing.box.height, thing.box.width)
        self._frames, self._hidden, self._greys = frames, hidden, greys
        self._preferred = -1

    def is_thing(self) -> bool:
        """Whether pixels move as the thing does, in half of the frames in which it was followed; looks at some."""
        frames = np.flatnonzero(np.isfinite(self._places[:, 0]))[::EVERY]
        areas = [np.count_nonzero(own) for own in in_threads(self._own_pixels, frames)]
        return bool(np.median(areas) >= MIN_AREA * self._shape[0] * self._shape[1])

    def stands_out(self, background: np.ndarray, owned: slice) -> bool:
        """Whether it differs from the background, float32 (t, H, W, 3) in the frames `owned`; looks at some of them.

        A plain road moves as the car beside it, too, for all that can be seen, and would be painted over the kerb.
        """
        differing = area = 0
        for t in range(owned.start, owned.stop, EVERY):
            own = self._own_pixels(t)
            if own.any():
                corner = self._corner + self._places[t]
                picture, ground = (
                    self._picture(t, corner),
                    shifted(background[t - owned.start], corner, self._shape[::-1]),
                )
                differing += int((_differs(picture, ground) & own).sum())
                area += int(own.sum())
        return differing >= MIN_DIFFERENT * area

    @cached_property
    def _own(self) -> np.ndarray:
        """bool (T, h, w): what of the thing each frame shows."""
        return np.stack(in_threads(self._own_pixels, range(len(self._hidden))))

    def complete(self, t: int, mask: np.ndarray, completed: np.ndarray, shown: np.ndarray) -> None:
        """Shows what is hidden in a frame as one other frame shows it, and what that hides as the next ones do."""
        if not np.isfinite(self._places[t, 0]):
            return
        corner, seen = np.rint(self._corner + self._places[t]), np.count_nonzero(self._own[t])
        hole = shifted(mask.astype(np.uint8), corner, self._shape[::-1]) > 0
        for turn in range(SOURCES):
            source = self._best_source(t, hole)
            if source is None or np.count_nonzero(hole & self._own[source]) > MOST_HIDDEN * seen:
                break
            if turn == 0:
                self._preferred = source
            picture, visible = self._seen(source, corner + self._motion(t, source, shown.shape[:2]))
            _paint(completed, shown, corner, picture, hole & visible & self._own[source])
            hole &= ~visible

    def _seen(self, t: int, corner: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """float32 (h, w, 3) and bool (h, w): what a frame shows from a corner (x, y) on, and where it does."""
        hidden = shifted(self._hidden[t].view(np.uint8), corner, self._shape[::-1], value=1)
        return self._picture(t, corner), hidden == 0

    def _picture(self, t: int, corner: np.ndarray) -> np.ndarray:
        """float32 (h, w, 3): a frame from a corner (x, y) on; black beyond its border."""
        (x, y), (height, width) = np.floor(corner).astype(int).tolist(), self._shape
        read = Box(x, y, width + 1, height + 1).intersection(Box(0, 0, *self._hidden.shape[:0:-1]))
        if read is None:
            return np.zeros((height, width, 3), np.float32)
        return shifted(self._frames(t, read), corner - (read.x, read.y), self._shape[::-1])

    def _own_pixels(self, t: int) -> np.ndarray:
        """bool (h, w): what of the thing a frame shows."""
        if not np.isfinite(self._places[t, 0]):
            return np.zeros(self._shape, bool)
        corner = self._corner + self._places[t]
        picture, visible = self._seen(t, corner)
        travels, stays = np.zeros(self._shape, np.float32), visible.copy()
        for other in _frames_to_compare(self._places - self._ground, t):
            as_thing, thing_visible = self._seen(other, self._corner + self._places[other])
            as_ground, ground_visible = self._seen(other, corner + self._ground[other] - self._ground[t])
            difference = np.abs(picture - as_ground).sum(-1) - np.abs(picture - as_thing).sum(-1)
            difference[~(visible & thing_visible & ground_visible)] = 0
            evidence = cv2.blur(difference, (AVERAGED, AVERAGED))
            travels += evidence
            stays &= evidence < -LEAST / 255
        stands_before = dilate(cv2.morphologyEx(stays.astype(np.uint8), cv2.MORPH_OPEN, STANDING) > 0, EDGE)
        return _hull(travels > LEAST / 255) & visible & ~stands_before

    def _best_source(self, t: int, hole: np.ndarray) -> int | None:
        """The frame that shows most of what is hidden, if it is not too far away."""
        first, last = max(0, t - REACH), min(len(self._own), t + REACH + 1)
        frames = np.arange(first, last)
        pixels = np.count_nonzero(self._own[first:last] & hole, axis=(1, 2))
        worth = pixels * np.exp(-np.abs(frames - t) / FAR) * np.where(frames == self._preferred, STEADY, 1)
        best = int(worth.argmax())
        return int(frames[best]) if pixels[best] >= MIN_PIXELS else None

    def _motion(self, t: int, source: int, shape: tuple[int, int]) -> np.ndarray:
        """float32 (2,): measured where both frames show the thing, so that its parts fit together."""
        expected = self._places[source] - self._places[t]
        both = (self._own[t] & self._own[source]).astype(np.uint8)
        region = shifted(both, -np.rint(self._corner + self._places[t]), shape[::-1]) > 0
        motion = self._greys.motion(t, source, region, expected)
        return expected if motion is None or np.hypot(*(motion - expected)) > MOST_DRIFT else motion


def _paint(
    completed: np.ndarray, shown: np.ndarray, corner: np.ndarray, picture: np.ndarray, where: np.ndarray
) -> None:
    """What does not differ from the ground is the ground beside the thing, and stays as it is."""
    patch = Box(int(corner[0]), int(corner[1]), where.shape[1], where.shape[0])
    region = patch.intersection(Box(0, 0, shown.shape[1], shown.shape[0]))
    if region is None:
        return
    inside = region.within(patch).slices
    ground, where = completed[region.slices], where[inside]
    picture = np.where(where[..., None], picture[inside], ground)
    part = cv2.morphologyEx(_differs(picture, ground).astype(np.float32), cv2.MORPH_CLOSE, CLOSED) * where
    # soft towards the ground, but not towards the mask's border, where the thing goes on
    weight = _soft(part) / np.maximum(_soft(where.astype(np.float32)), np.float32(1e-3)) * where
    ground += weight[..., None] * (picture - ground)
    shown[region.slices] |= weight > 0.5


def _differs(picture: np.ndarray, ground: np.ndarray) -> np.ndarray:
    """bool (h, w) of two pictures float32 (h, w, 3)."""
    return np.asarray(channel_max(np.abs(picture - ground)) > DIFFERENT / 255)


def _frames_to_compare(own: np.ndarray, t: int) -> list[int]:
    """The nearest frames before and after t in which a thing has moved far enough over the ground; own (T, 2)."""
    found = []
    for frames in (range(t + 1, min(t + FARTHEST + 1, len(own))), range(t - 1, max(t - FARTHEST, 0) - 1, -1)):
        found += [other for other in frames if np.hypot(*(own[other] - own[t])) >= APART][:1]
    return found


def _hull(part: np.ndarray) -> np.ndarray:
    """bool (h, w): that of the largest part."""
    opened = cv2.morphologyEx(part.astype(np.uint8), cv2.MORPH_OPEN, np.ones((3, 3), np.uint8))
    outlines, _ = cv2.findContours(
        cv2.morphologyEx(opened, cv2.MORPH_CLOSE, CLOSED), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE
    )
    hull = np.zeros(part.shape, np.uint8)
    if outlines:
        cv2.fillConvexPoly(hull, cv2.convexHull(max(outlines, key=cv2.contourArea)), 1)
    return cv2.erode(hull, np.ones((AVERAGED, AVERAGED), np.uint8)) > 0  # the averages reach out as far


def _soft(values: np.ndarray) -> np.ndarray:
    return np.asarray(cv2.GaussianBlur(values, (0, 0), 1.0))
