"""Masks that come some frames late or early, as when a program numbers frames otherwise, or drops the first ones.

They leave the front of the object standing. The outline of a mask lies on edges of the picture that it belongs to, and
across plain areas in the pictures before and after. Of tight masks of seven real clips, moved by 1 to 3 frames, two
thirds were recognised; those missed hardly move in the picture. Wide masks have no such outline, and need it less.

Beside one strong edge, a mask without an object may also fit another frame better: so its whole outline must match.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.masks.carrying import Motion, ReadGrey, carried, enlarged, reduced, small
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.matched_outline import outline_miss
from vidinpaint.numerics.morphology import bounding_box, dilate, distance_outside
from vidinpaint.numerics.threads import in_threads, one_opencv_thread

MOST_LATE = 3  # frames by which masks may be late or early
MIN_FRAMES = 6  # that are measured; fewer may agree by chance
MIN_GAIN, MIN_SHARE = 1.1, 0.7
"""Ratio by which the edges along a mask of another frame are stronger than those along a frame's own, in the median;
share of the frames in which that mask fits best of all."""
DEPTHS, LEFT = range(2, 21), 0.3
"""Pixels inside a mask, and the least share of it that is left. If the outline lies there, the mask is wide: that of
another frame then touches the object by chance."""
DRIFT = 2  # pixels per frame by which a mask that is carried along the motion may go wrong
BLURRED = 6  # pixels around a mask that its blurred outline reaches
MAX_EDGE = 60.0  # strength of an edge at most, so that one strong line does not decide


def lateness(masks: Masks, frames: Sequence[int], grey: ReadGrey) -> int:
    """Frames by which the masks are late, negative if early; 0 unless that is clear.

    frames  those to measure; each has `MOST_LATE` more of its shot before it and after it
    """
    fits, measured = [], []
    for frame in frames:
        around = masks.read(frame - MOST_LATE, frame + MOST_LATE + 1)
        if around.any((1, 2)).all() and (around != around[MOST_LATE]).any():
            picture = small(grey(frame, frame + 1)[0])
            fits.append(outline_strengths(around, picture))
            measured.append((frame, picture))
    if len(fits) < MIN_FRAMES:
        return 0
    gains = np.array(fits) / np.array(fits)[:, MOST_LATE, None]
    best = int(np.median(gains, 0).argmax())
    clear = np.median(gains[:, best]) >= MIN_GAIN and np.mean(gains.argmax(1) == best) >= MIN_SHARE
    if not clear:
        return 0

    def share(frame: int, picture: np.ndarray) -> np.ndarray:
        return reduced(masks.read(frame, frame + 1)[0], picture)

    inner = np.array([_inner_strengths(share(frame, picture) > 0, picture) for frame, picture in measured])
    if np.median(inner / np.array(fits)[:, best, None], 0).max() >= MIN_GAIN:
        return 0
    late = best - MOST_LATE
    timely = [share(frame + late, picture) > 0.5 for frame, picture in measured]
    return 0 if outline_miss([picture / np.float32(255) for _, picture in measured], timely) is None else late


def _inner_strengths(mask: np.ndarray, picture: np.ndarray) -> list[float]:
    """As `outline_strengths`, at the `DEPTHS` of a mask bool (h, w) that leave a part of it; 0 at others."""
    depth = distance_outside(mask)
    parts = (depth > each for each in DEPTHS)
    return [outline_strengths(part[None], picture)[0] if part.sum() > LEFT * mask.sum() else 0 for part in parts]


def outline_strengths(masks: np.ndarray, picture: np.ndarray) -> list[float]:
    """For each of some masks, how strong the edges of a picture uint8 (h, w) are that run along its outline."""
    edges = _gradient(picture.astype(np.float32))

    def fit(mask: np.ndarray) -> float:
        share = reduced(mask, picture)
        box = bounding_box(share > 0)
        assert box  # its caller has chosen such frames
        near = box.expanded(BLURRED, BLURRED, *share.shape[::-1]).slices
        across = _gradient(cv2.GaussianBlur(share[near], (0, 0), 1))
        weight = cv2.magnitude(*across)
        along = np.minimum(np.abs((edges[:, *near] * across).sum(0)), MAX_EDGE * weight)
        return float((along.sum() + 1) / (weight.sum() + 1))

    return in_threads(fit, masks)


def _gradient(picture: np.ndarray) -> np.ndarray:
    """float32 (2, h, w)."""
    return np.stack([cv2.Sobel(picture, cv2.CV_32F, dx, 1 - dx) for dx in (1, 0)])


class TimelyMasks:
    """Adds to each mask the one that belongs to its frame.

    masks  of the clip, late by so many frames; grey and motion: see `vidinpaint.masks.carrying`
    """

    def __init__(self, masks: Masks, late: int, grey: ReadGrey, motion: Motion) -> None:
        self._masks, self._late, self._grey, self._motion = masks, late, grey, motion

    def __call__(self, start: int, stop: int, given: np.ndarray) -> np.ndarray:
        """The masks given bool (stop - start, H, W) of the frames start:stop, completed; see `Masks.completed`."""
        return np.asarray(given | np.stack([self._of(frame) for frame in range(start, stop)]))

    def _of(self, frame: int) -> np.ndarray:
        """At an end of the clip there is no mask for some frames: the nearest one is carried there."""
        number = min(max(frame + self._late, 0), len(self._masks) - 1)
        mask, shown = self._masks.read(number, number + 1)[0], number - self._late
        if shown == frame:
            return np.asarray(mask)
        pictures = [small(picture) for picture in self._grey(min(shown, frame), max(shown, frame) + 1)]
        with one_opencv_thread():
            share = carried(mask, pictures[:: 1 if shown < frame else -1], self._motion)[-1]
        return dilate(enlarged(share, mask.shape), DRIFT * abs(frame - shown), "disc")
