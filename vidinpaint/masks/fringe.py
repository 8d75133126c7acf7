"""`fringe_width`: how far an object reaches past its mask, into the fringe of mixed colours around it.

A fringe that is propagated under the mask shows as a ghost of what was removed. Three measures find it. First, the edge
of the object runs along the border of the mask, so that the frame changes more across the border than along it; around
generous masks, or masks placed anywhere, both changes are alike (ratios of 0.6 to 1.5 in the development clips, 2.4 in
the first pixel around tight outlines of people). Second, the colour of the pixel beside the border lies between those
inside and outside, which it does not beside a box of uniform colour. Third, the first measure holds all around
the mask, also if strong and faint edges count alike: one strong line of the scene may run along a mask by chance. Only
here are the pixels under a mask read.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads

MAX_WIDTH = 5  # pixels of fringe
MAX_DISTANCE = 14  # pixels from the mask within which the frame is compared
MIN_EDGE = 1.5  # a fringe has at least this ratio of change across to along the border, relative to farther out
MIN_MIXTURE = 0.14  # and at least this share of the inner colour in the pixel beside the border
MIN_ALL_AROUND = 1.55
"""The ratio of `MIN_EDGE` where all edges count alike: 1.6 to 3.7 around seven objects, wherever the other measures
found a fringe; at most 1.54 around 160 imposed masks, of which these took five for outlines."""
NOISE = 2 / 255  # change per pixel below which an edge counts less
MAX_FRAMES = 12  # frames that are measured


def frames_to_measure(masks: np.ndarray) -> list[int]:
    """Indices of at most MAX_FRAMES frames for `fringe_width`, evenly spread over those with a mask."""
    partly = np.flatnonzero(masks.any((1, 2)) & ~masks.all((1, 2)))
    return [int(t) for t in partly[np.linspace(0, len(partly) - 1, min(MAX_FRAMES, len(partly))).astype(int)]]


def fringe_width(frames: Sequence[np.ndarray], masks: np.ndarray | Sequence[np.ndarray]) -> int:
    """Width in pixels, 0 to MAX_WIDTH + 1, of the zone around the masks that is not clean background.

    frames  float32 (H, W, 3) in [0, 1], one for each mask
    masks   bool (T, H, W), True = inpaint
    """

    def measure(frame: np.ndarray, mask: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        border = _Border.of(frame, mask)
        return border.gradients(), border.mixture()

    measured = in_threads(
        lambda one: measure(*one), [one for one in zip(frames, masks) if one[1].any() and not one[1].all()]
    )
    if not measured:
        return 0
    gradients, mixture = (np.sum(each, 0) for each in zip(*measured))
    edges = _ratio(*gradients[:2]) > MIN_EDGE
    width = MAX_WIDTH if edges.all() else int(np.argmin(edges))
    all_around = _ratio(*gradients[2:])[0] > MIN_ALL_AROUND
    return width + 1 if width and all_around and mixture[0] > MIN_MIXTURE * mixture[1] else 0


def _ratio(across: np.ndarray, along: np.ndarray) -> np.ndarray:
    """float64 (MAX_WIDTH,): change across to along the border near it, relative to that farther out."""
    ratio = across / np.maximum(along, 1e-6)
    return np.asarray(ratio[:MAX_WIDTH] / max(float(ratio[MAX_WIDTH + 1 :].mean()), 0.5))


class _Border:
    """The surroundings of a frame's mask: distance (h, w) in pixels from it, negative inside, and its gradient."""

    def __init__(self, frame: np.ndarray, distance: np.ndarray) -> None:
        self.frame, self.distance = frame, distance
        self.away_x, self.away_y = _gradient(distance)

    @classmethod
    def of(cls, frame: np.ndarray, mask: np.ndarray) -> "_Border":
        box = bounding_box(mask)
        assert box  # its caller has chosen such frames
        region = box.expanded(MAX_DISTANCE + 1, MAX_DISTANCE + 1, *mask.shape[::-1]).slices
        outside, inside = (
            cv2.distanceTransform(each.astype(np.uint8), cv2.DIST_L2, 5) for each in (~mask[region], mask[region])
        )
        return cls(frame[region], outside - inside)

    def gradients(self) -> np.ndarray:
        """float64 (4, MAX_DISTANCE): sums of gradients across and along the border by distance; the same as shares."""
        bins = np.ceil(self.distance - 1.5).astype(int)
        counted = (bins >= 0) & (bins < MAX_DISTANCE) & (self.distance > 0)
        step_x, step_y = (step.reshape(-1, 3).compress(counted.ravel(), 0) for step in _gradient(self.frame))
        x, y = self.away_x[counted][:, None], self.away_y[counted][:, None]
        across, along = channel_max(np.abs(step_x * x + step_y * y)), channel_max(np.abs(step_x * y - step_y * x))
        both = across + along + NOISE
        values = across, along, across / both, along / both
        return np.stack([np.bincount(bins[counted], value, MAX_DISTANCE) for value in values])

    def mixture(self) -> np.ndarray:
        """float64 (2,), whose quotient is the mean share of the inner colour in the pixels beside the border."""
        height, width = self.distance.shape
        y, x = np.nonzero((self.distance > 0) & (self.distance < 1.5))
        away = np.hypot(self.away_x[y, x], self.away_y[y, x]) + 1e-6
        shift_x, shift_y = 2 * self.away_x[y, x] / away, 2 * self.away_y[y, x] / away

        def colours(sign: int) -> np.ndarray:
            rows = np.clip(np.round(y + sign * shift_y), 0, height - 1).astype(int)
            columns = np.clip(np.round(x + sign * shift_x), 0, width - 1).astype(int)
            return np.asarray(self.frame[rows, columns])

        inner, outer = colours(-1), colours(1)
        step = inner - outer
        return np.array([((self.frame[y, x] - outer) * step).sum(), (step * step).sum()], np.float64)


def _gradient(image: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    return cv2.Sobel(image, cv2.CV_32F, 1, 0, scale=0.125), cv2.Sobel(image, cv2.CV_32F, 0, 1, scale=0.125)
