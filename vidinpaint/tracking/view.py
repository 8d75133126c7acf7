"""`View`: a frame as tracking sees it, and the part of it around an object that the network looks at."""

from dataclasses import dataclass
from functools import cached_property

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import shrunk
from vidinpaint.tracking.picture_features import GRID, PictureFeatures
from vidinpaint.tracking.pictures import cut_out

LONGEST = 432  # pixels of the longer side, at which an object is searched for
MARGIN = 0.25  # of the surroundings, relative to the size of the object
LEAST_MARGIN = 6  # pixels
MOST_REGIONS = 3  # side by side, so that a search in the whole picture takes the time of a few frames
OVERLAP = 1.5  # such regions per length of one


@dataclass(frozen=True, eq=False)
class View:
    """picture: uint8 (H, W, 3) RGB. Boxes and masks refer to its `small` version."""

    picture: np.ndarray

    @cached_property
    def small(self) -> np.ndarray:
        """uint8 (h, w, 3), at most LONGEST pixels long."""
        return shrunk(self.picture, LONGEST)

    @cached_property
    def grey(self) -> np.ndarray:
        """uint8 (h, w)."""
        return np.asarray(cv2.cvtColor(self.small, cv2.COLOR_RGB2GRAY))

    def features(self, network: PictureFeatures, region: Box) -> np.ndarray:
        """float32 (GRID * GRID, F) of a region, taken from the full picture."""
        return network(cut_out(self.picture, region, self.small.shape))


def surroundings(mask: np.ndarray) -> Box | None:
    """The object and its surroundings; None for an empty mask bool (h, w)."""
    around = bounding_box(mask)
    if around is None:
        return None
    by_x, by_y = (max(LEAST_MARGIN, int(MARGIN * side)) for side in (around.width, around.height))
    return around.expanded(by_x, by_y, mask.shape[1], mask.shape[0])


def area(mask: np.ndarray) -> int:
    """How many pixels of a mask, float32 (h, w), 0 to 1, are object."""
    return int((mask > 0.5).sum())


def reduced_mask(mask: np.ndarray, shape: tuple[int, ...]) -> np.ndarray:
    """float32 (h, w), 0 to 1, of a mask bool (H, W); what is smaller than the new pixels is kept."""
    reduced = cv2.resize(mask.astype(np.float32), shape[1::-1], interpolation=cv2.INTER_AREA)
    return np.asarray(reduced if (reduced > 0.5).any() else (reduced > 0).astype(np.float32))


def on_grid(values: np.ndarray) -> np.ndarray:
    """float32 (GRID * GRID,): values (h, w) of a region at the places that features describe."""
    return np.asarray(cv2.resize(values.astype(np.float32), (GRID, GRID), interpolation=cv2.INTER_AREA)).ravel()


def regions(view: View, like: Box) -> list[Box]:
    """The small picture of a view, and regions that cover it, with overlap, of the size of another one or larger."""
    height, width = view.small.shape[:2]
    rows, columns = _spans(height, like.height), _spans(width, like.width)
    parts = [Box(left, top, w, h) for top, h in rows for left, w in columns]
    return list(dict.fromkeys([Box(0, 0, width, height), *parts]))


def _spans(length: int, part: int) -> list[tuple[int, int]]:
    """(start, length) of parts that cover a length."""
    count = min(MOST_REGIONS, int(np.ceil(OVERLAP * (length / part - 1))) + 1)
    part = max(part, int(np.ceil(length / (1 + (count - 1) / OVERLAP)))) if count > 1 else length
    return [(round(start), part) for start in np.linspace(0, length - part, count)]
