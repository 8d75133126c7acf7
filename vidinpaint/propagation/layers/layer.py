"""`Layer`: a thing that passes behind a mask, and how it is drawn there from the frames that show it."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import chain
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.window import Box
from vidinpaint.numerics.affine import mapped, seen_through, translation, values_at

SOFT = 0.9  # pixels of a layer over which its edge is blurred
OVERLAP = 4  # pixels over which one source gives way to the next
NEAR = 3  # power of the distance in time by which the frames before and after are weighted
ENOUGH = 0.02  # share of a pixel that needs no further source


class _Source(NamedTuple):
    """A frame of a layer; which of the wanted pixels it shows (M,), at what places (M, 2), and its share in them."""

    number: int
    which: np.ndarray
    places: np.ndarray
    share: np.ndarray


@dataclass(frozen=True)
class Layer:
    """A picture of h x w pixels in which a thing stands still, in N consecutive frames.

    poses            float64 (N, 3, 3): the maps from it to the frames
    outer            bool (h, w): holds all of the thing
    shapes, visible  bool (N, h, w): the thing, and where each frame is a source
    """

    frames: range
    poses: np.ndarray
    outer: np.ndarray
    shapes: np.ndarray
    visible: np.ndarray

    def region(self, t: int, box: Box) -> np.ndarray:
        """bool (H, W): `outer` in a box of one of its frames."""
        return seen_through(self._from(t, box), self.outer, (box.height, box.width))

    def draw(self, t: int, box: Box, wanted: np.ndarray, picture: np.ndarray, read: ReadPixels, whole: Box) -> None:
        """Over the wanted pixels, bool (H, W), of a picture float32 (H, W, 3) of a box of frame t; in place.

        read  gives the frames as they were; whole: all of a frame
        """
        rows, columns = np.nonzero(wanted)
        n, ground = t - self.frames.start, picture[wanted]
        points = mapped(self._from(t, box), np.stack([columns, rows], 1))
        change, total = np.zeros_like(ground), np.full((len(ground), 1), 1e-12)
        for other, which, places, share in chain(self._sources(n, points, 1), self._sources(n, points, -1)):
            weight = share[:, None] / abs(other - n) ** NEAR
            opacity = values_at(cv2.GaussianBlur(self.shapes[other].astype(np.float32), (0, 0), SOFT), places)
            colours = _colours(read, self.frames[other], mapped(self.poses[other], places), whole)
            change[which] += weight * opacity[:, None] * (colours - ground[which])
            total[which] += weight
        picture[wanted] = np.clip(ground + change / total, 0, 1)

    def _from(self, t: int, box: Box) -> np.ndarray:
        return np.asarray(np.linalg.inv(self.poses[t - self.frames.start]) @ translation(box.x, box.y))

    def _sources(self, n: int, places: np.ndarray, direction: int) -> Iterator[_Source]:
        """The nearest frames after or before its frame n that show some places (M, 2) of it."""
        which, left = np.arange(len(places)), np.ones(len(places))
        for other in range(n + direction, len(self.frames) if direction > 0 else -1, direction):
            inside = cv2.distanceTransform(self.visible[other].view(np.uint8), cv2.DIST_L2, 3)
            share = left * values_at(np.minimum(inside / OVERLAP, 1), places)
            if (shown := share > 0).any():
                yield _Source(other, which[shown], places[shown], share[shown])
            which, places, left = (each[left - share > ENOUGH] for each in (which, places, left - share))
            if not len(which):
                return


def _colours(read: ReadPixels, t: int, points: np.ndarray, whole: Box) -> np.ndarray:
    """float32 (M, 3): frame t at points (M, 2); only as much of it is read."""
    inside = np.clip(points, 0, (whole.width - 1, whole.height - 1)).astype(np.int32)
    box = Box(*cv2.boundingRect(inside)).expanded(3, 3, whole.width, whole.height)
    return values_at(read(t, box), points - (box.x, box.y), cv2.INTER_CUBIC)
