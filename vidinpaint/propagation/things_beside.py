"""`ThingsBeside`: what else than the background is beside the masks of an object: parts of it, or others that pass by.

Each frame is compared with the background as other frames show it, from when the object was elsewhere. What differs and
is apart from the object some frames earlier or later is not a part of it, even where it touches its mask.
"""

import itertools
from collections.abc import Iterable
from functools import reduce

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import bounding_box, dilate, parts_at
from vidinpaint.numerics.threads import in_threads, stacked

AVERAGED = 3  # pixels; size of the neighbourhoods that are compared
MIN_RATIO = 4.0  # of a difference to the median around
MIN_DIFFERENCES = 0.05, 0.03
"""Of the most different colour. The second finds a racket; alone, it would lose a foot in a large shadow."""
APART = 6  # pixels between the mask and what is surely not a part of the object
SAME = 0.5  # least share of a thing that was at the same place in the frame before or after
MAX_AREA = 0.35  # of a part, relative to the object; who walks past is larger
TOUCHING = 2  # pixels between a part and the mask
EDGE = 1  # pixels around a part that its colours have mixed with


class ThingsBeside:
    """Of some consecutive frames.

    frames, background  float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks               bool (T, H, W), True = the object that is removed
    seen                bool (T, H, W): where `background` is known, in the surroundings of the masks
    passing             bool (T, H, W): others that are known to pass by, and are not seen. Default: None, none are
    """

    def __init__(
        self, frames: np.ndarray, background: np.ndarray, masks: np.ndarray, seen: np.ndarray,
        passing: np.ndarray | None = None,
    ) -> None:  # fmt: skip
        differing = stacked(lambda one: _differing(*one), zip(frames, background, seen & ~masks))
        self._by_difference = [_recognised(things, masks, APART, passing) for things in differing.swapaxes(0, 1)]

    def missed_parts(self) -> np.ndarray:
        """bool (T, H, W): a foot, a hand, a tail that touches the masks, without the masks."""
        return reduce(np.logical_or, (stacked(_Things.missed_parts, things) for things in self._by_difference))


def apart(things: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """Those of some things that do not touch the masks some frames earlier or later; all three bool (T, H, W)."""
    return np.stack([each.others() for each in _recognised(things, masks, TOUCHING)])


class _Things:
    def __init__(self, differs: np.ndarray, mask: np.ndarray, apart: int) -> None:
        self._mask = mask
        count, label = cv2.connectedComponents(differs.astype(np.uint8))
        self._places = np.flatnonzero(differs)
        self._label = label.take(self._places)
        self._area = np.bincount(self._label, minlength=count)
        self._other = self._counted(dilate(mask, apart)) == 0

    def _counted(self, where: np.ndarray) -> np.ndarray:
        """int (N,): pixels of each thing in a region bool (H, W)."""
        return np.bincount(self._label[where.take(self._places)], minlength=len(self._area))

    def _drawn(self, chosen: np.ndarray) -> np.ndarray:
        """bool (H, W): some of the things, bool (N,)."""
        drawn = np.zeros(self._mask.shape, bool)
        drawn.put(self._places, chosen.take(self._label))
        return drawn

    def recognise(self, passing: np.ndarray) -> None:
        """What passes by in the frame before, or after, bool (H, W), does so in this one."""
        self._other |= self._counted(passing) > SAME * self._area

    def others(self) -> np.ndarray:
        return self._drawn(self._other)

    def missed_parts(self) -> np.ndarray:
        own = ~self._other & (self._area < MAX_AREA * np.count_nonzero(self._mask))
        parts = self._drawn(own)
        return dilate(parts_at(dilate(self._mask, TOUCHING), parts) & parts, EDGE) & ~self._mask


def _recognised(
    things: Iterable[np.ndarray], masks: np.ndarray, apart: int, passing: np.ndarray | None = None
) -> list[_Things]:
    """The things of each frame, bool (H, W), where the frames before and after have told which ones pass by."""
    of_frame = in_threads(lambda one: _Things(*one, apart), zip(things, masks))
    known = np.zeros_like(masks) if passing is None else passing & ~dilate(masks, apart)
    for direction in (range(len(masks)), reversed(range(len(masks)))):
        for before, now in itertools.pairwise(direction):
            of_frame[now].recognise(of_frame[before].others() | known[before])
    return of_frame


def _differing(frame: np.ndarray, background: np.ndarray, compared: np.ndarray) -> np.ndarray:
    """bool (2, H, W): where a frame is not as its background, of what is compared; by each of `MIN_DIFFERENCES`."""
    differing, box = np.stack([compared] * len(MIN_DIFFERENCES)), bounding_box(compared)
    if box:
        region = box.expanded(AVERAGED, AVERAGED, *compared.shape[::-1]).slices
        difference = _difference(frame[region], background[region], compared[region])
        usual = float(median(difference[compared[region]]))
        differing[:, *region] &= np.stack([difference > max(least, MIN_RATIO * usual) for least in MIN_DIFFERENCES])
    return differing


def _difference(frame: np.ndarray, background: np.ndarray, compared: np.ndarray) -> np.ndarray:
    """float32 (H, W): the mean difference of the most different colour around each pixel, of those that are compared.

    The background may be a pixel off.
    """
    height, width = frame.shape[:2]
    around, counted = cv2.copyMakeBorder(background, 1, 1, 1, 1, cv2.BORDER_REPLICATE), compared.astype(np.float32)
    shifted = (around[dy : dy + height, dx : dx + width] for dy in range(3) for dx in range(3))
    totals = (_average(channel_max(cv2.absdiff(frame, one)) * counted) for one in shifted)
    return np.asarray(reduce(np.minimum, totals) / np.maximum(_average(counted), np.float32(0.1)))


def _average(values: np.ndarray) -> np.ndarray:
    return cv2.blur(values, (AVERAGED, AVERAGED))
