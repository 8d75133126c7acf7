"""`Border`: how a frame changes around the border of its mask; an outline changes across it, and not along it."""

from collections.abc import Callable, Sequence

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, per_channel, pixels_where
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import in_threads

MAX_DISTANCE = 14  # pixels from the border within which the frame is compared
ALONG = 15  # pixels of the border over which a step is averaged
NOISE = 2 / 255  # change per pixel below which an edge counts less

Frames = Sequence[np.ndarray]
"""float32 (H, W, 3) in [0, 1] each."""


def summed(
    measure: Callable[..., tuple[np.ndarray, ...]],
    frames: Frames,
    masks: np.ndarray | Frames,
    block: int,
    *more: Frames,
) -> list[np.ndarray]:
    """The sums of some measures over all frames whose mask, bool (H, W), has a border; empty if none has.

    block  side of the blocks that are compared instead of pixels: a soft edge is steeper in them
    more   for each frame, what `measure` gets after its `Border`
    """

    def of_frame(frame: np.ndarray, mask: np.ndarray, *own: np.ndarray) -> tuple[np.ndarray, ...] | None:
        if block > 1:
            frame, mask = _in_blocks(frame, mask, block)
        return measure(Border.of(frame, mask), *own) if mask.any() and not mask.all() else None

    measured = filter(None, in_threads(lambda one: of_frame(*one), zip(frames, masks, *more)))
    return [np.sum(each, 0) for each in zip(*measured)]


def _in_blocks(frame: np.ndarray, mask: np.ndarray, block: int) -> tuple[np.ndarray, np.ndarray]:
    """Both downscaled; colours are not mixed across the border of the mask, which would look like a fringe."""
    inside = mask.astype(np.float32)
    share, inner = block_means(inside, block), block_means(frame * per_channel(inside), block)
    masked = share > 0.5
    total = pixels_where(masked, inner, block_means(frame, block) - inner)
    return total / per_channel(np.where(masked, share, 1 - share)), masked


def signed_distance(mask: np.ndarray) -> np.ndarray:
    """float32 (H, W): pixels from the border of a mask bool (H, W), negative inside."""
    outside, inside = (cv2.distanceTransform(each.astype(np.uint8), cv2.DIST_L2, 5) for each in (~mask, mask))
    return np.asarray(outside - inside)


class Border:
    """The surroundings of a frame's mask: distance (h, w) in pixels from it, negative inside, and its gradient."""

    def __init__(self, frame: np.ndarray, distance: np.ndarray, region: tuple[slice, slice]) -> None:
        self.frame, self.distance, self._region = frame, distance, region
        self.away_x, self.away_y = _gradient(distance)
        self.steps = _gradient(frame)

    @classmethod
    def of(cls, frame: np.ndarray, mask: np.ndarray) -> "Border":
        box = bounding_box(mask)
        assert box  # its caller has chosen such frames
        region = box.expanded(MAX_DISTANCE + 1, MAX_DISTANCE + 1, *mask.shape[::-1]).slices
        return cls(frame[region], signed_distance(mask[region]), region)

    def in_grey(self) -> "Border":
        """That of the brightness alone, which subsampling does not spread."""
        return Border(per_channel(cv2.cvtColor(self.frame, cv2.COLOR_RGB2GRAY)), self.distance, self._region)

    def gradients(self, inside: bool = False) -> np.ndarray:
        """float64 (4, MAX_DISTANCE): sums of gradients across and along the border by distance; the same as shares.

        inside  whether those under the mask are measured. Default: those around it
        """
        distance = -self.distance if inside else self.distance
        bins = np.ceil(distance - 1.5).astype(int)
        counted = (distance > 0) & (bins < MAX_DISTANCE)
        across, along = self._changes(counted)
        both = across + along + NOISE
        values = across, along, across / both, along / both
        return np.stack([np.bincount(bins[counted], value, MAX_DISTANCE) for value in values])

    def sides(self) -> np.ndarray:
        """float64 (2, 4): left, right, above and below, the pixels beside the border, and their shares across it."""
        beside = (self.distance > 0) & (self.distance < 1.5)
        (across, along), x, y = self._changes(beside), self.away_x[beside], self.away_y[beside]
        side = np.where(np.abs(x) > np.abs(y), x > 0, 2 + (y > 0))
        return np.stack([np.bincount(side, None, 4), np.bincount(side, across / (across + along + NOISE), 4)])

    def _changes(self, counted: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """float32 (N,) each: gradients across and along the border at some pixels, bool (h, w)."""
        step_x, step_y = (step.reshape(-1, 3).compress(counted.ravel(), 0) for step in self.steps)
        x, y = self.away_x[counted][:, None], self.away_y[counted][:, None]
        return channel_max(np.abs(step_x * x + step_y * y)), channel_max(np.abs(step_x * y - step_y * x))

    def mixture(self) -> np.ndarray:
        """float64 (2,), whose quotient is the mean share of the inner colour in the pixels beside the border."""
        inner, beside, outer = self.frame[self._outwards((-2, 0, 2))]
        step = inner - outer
        return np.array([((beside - outer) * step).sum(), (step * step).sum()], np.float64)

    def sharp_mixture(self) -> np.ndarray:
        """The same for an edge that is one pixel wide; of brightness, which subsampling does not spread.

        The pixel beside the border is compared with the straight continuation of the next two, and the step is averaged
        along the border: otherwise the ground that shows through a half-transparent mark would look like mixing.
        """
        rows, columns = self._outwards((-2, 0, 1, 2))
        inner, beside, middle, outer = cv2.cvtColor(self.frame, cv2.COLOR_RGB2GRAY)[rows, columns]
        steps = np.zeros_like(self.distance)
        steps[rows[1], columns[1]] = inner - middle
        leads_away = self.distance[rows[3], columns[3]] > 2  # and not to another part of the mask
        usual = cv2.blur(steps, (ALONG, ALONG))[rows[1], columns[1]] * leads_away
        return np.array([((beside - 2 * middle + outer) * usual).sum(), ((inner - middle) * usual).sum()], np.float64)

    def slopes(self, counted: np.ndarray) -> np.ndarray:
        """float64 (2, MAX_DISTANCE): from the border outwards, sums of changes like that on it, and of their lengths.

        counted  bool (H, W), of the whole frame: where the border is measured
        """
        places = self._outwards(range(-1, MAX_DISTANCE))
        steps, lengths = np.diff(self.frame[places], axis=0), np.hypot(*np.diff(places, axis=1))
        direction = steps[0] / (np.linalg.norm(steps[0], axis=-1, keepdims=True) + NOISE)
        leads_away = np.diff(self.distance[places], axis=0) > 0.5  # and not to another part of the mask
        weights = leads_away & counted[self._region][places][1]
        return np.asarray((np.array([(steps * direction).sum(-1), lengths]) * weights).sum(-1))

    def steps_outwards(self, count: int, pieces: int) -> np.ndarray:
        """float64 (2, count, pieces): sums of changes of brightness over 2 pixels, and how many.

        From the border outwards, and in so many equal pieces of it along the longer side of the mask.
        """
        places = self._outwards(range(count + 2))
        grey = cv2.cvtColor(self.frame, cv2.COLOR_RGB2GRAY)[places]
        leads_away = self.distance[places][2:] > np.arange(count)[:, None] + 2  # and not to another part of the mask
        along = max((each[0] for each in places), key=np.ptp)
        steps = np.array([(grey[2:] - grey[:-2]) * leads_away, leads_away], np.float64)
        return np.dstack([steps[..., some].sum(2) for some in np.array_split(np.argsort(along, kind="stable"), pieces)])

    def roughness(self, rings: Sequence[tuple[float, float]]) -> np.ndarray:
        """float64 (R, 4): between pairs of distances, sums of the absolute Laplacians of Y, Cr and Cb, and how many."""
        rough = np.abs(cv2.Laplacian(cv2.cvtColor(self.frame, cv2.COLOR_RGB2YCrCb), cv2.CV_32F))
        within = (rough[(near < self.distance) & (self.distance < far)] for near, far in rings)
        return np.array([[*ring.sum(0, np.float64), len(ring)] for ring in within])

    def _outwards(self, distances: Sequence[int]) -> tuple[np.ndarray, np.ndarray]:
        """Rows and columns (D, N) at some distances from the pixels beside the border, at right angles to it."""
        height, width = self.distance.shape
        y, x = np.nonzero((self.distance > 0) & (self.distance < 1.5))
        away, by = np.hypot(self.away_x[y, x], self.away_y[y, x]) + 1e-6, np.array(distances, np.float32)[:, None]
        rows = np.clip(np.round(y + by * self.away_y[y, x] / away), 0, height - 1)
        columns = np.clip(np.round(x + by * self.away_x[y, x] / away), 0, width - 1)
        return rows.astype(int), columns.astype(int)


def _gradient(image: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    return cv2.Sobel(image, cv2.CV_32F, 1, 0, scale=0.125), cv2.Sobel(image, cv2.CV_32F, 0, 1, scale=0.125)
