"""`lower_parts`: where the ground beside the objects of a mask may be, each of which stands at a height of its own."""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box, dilate

HALF, QUARTER = 0.5, 0.25  # of the height of an object
JOINED = 4  # pixels by which the parts of one object reach each other, such as above and below a rail
MIN_SIZE = 0.1  # of the largest object; what is smaller is a speck, or belongs to another one


def lower_parts(mask: np.ndarray, share: float) -> np.ndarray:
    """bool (H, W): the pixels that are not above this lowest share of the object nearest to them; none without any.

    mask  bool (H, W), upright, True = an object
    """
    rows, columns = np.arange(len(mask))[:, None], np.arange(mask.shape[1])
    objects = _objects(mask)
    first_rows = np.array([int(box.y + (1 - share) * (box.height - 1)) for box in objects] or [len(mask)])
    if len(objects) < 2:
        return np.repeat(rows >= first_rows, len(columns), 1)
    distances = [np.maximum(_apart(columns, box.x, box.width), _apart(rows, box.y, box.height)) for box in objects]
    return np.asarray(rows >= first_rows[np.argmin(distances, 0)])


def _objects(mask: np.ndarray) -> list[Box]:
    outlines, _ = cv2.findContours(dilate(mask, JOINED).astype(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)
    sizes = [cv2.contourArea(one) for one in outlines]
    least = MIN_SIZE * max(sizes, default=0)
    wide = [Box(*cv2.boundingRect(one)) for one, size in zip(outlines, sizes) if size >= least]
    return [tight.moved(box.x, box.y) for box in wide if (tight := bounding_box(mask[box.slices]))]


def _apart(places: np.ndarray, start: int, length: int) -> np.ndarray:
    """Distances from a range; negative inside it."""
    return np.asarray(np.maximum(start - places, places - (start + length - 1)))
