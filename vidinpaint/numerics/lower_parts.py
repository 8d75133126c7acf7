"""`lower_parts`: where the ground beside the objects of a mask may be, each of which stands at a height of its own."""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.morphology import bounding_box, dilate

HALF, QUARTER = 0.5, 0.25  # of the height of an object
JOINED = 4  # pixels by which the parts of one object reach each other, such as above and below a rail
MIN_SIZE = 0.1  # of the largest object; what is smaller is a speck, or belongs to another one


def lower_parts(mask: np.ndarray, share: float) -> np.ndarray:
    """bool (H, W): the pixels that are not above this lowest share of the object nearest to them; none without any.

    mask  bool (H, W), upright, True = an object
    """
    objects = [(box.x, box.y, box.x + box.width - 1, box.y + box.height - 1) for box in _objects(mask)]
    low = np.zeros(mask.shape, bool)
    _mark(np.array(objects, np.int32).reshape(-1, 4), share, np.empty(mask.shape[1], np.int32), low)
    return low


def _objects(mask: np.ndarray) -> list[Box]:
    outlines, _ = cv2.findContours(dilate(mask, JOINED).view(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)
    sizes = [cv2.contourArea(one) for one in outlines]
    least = MIN_SIZE * max(sizes, default=0)
    wide = [Box(*cv2.boundingRect(one)) for one, size in zip(outlines, sizes) if size >= least]
    return [tight.moved(box.x, box.y) for box in wide if (tight := bounding_box(mask[box.slices]))]


@kernel
def _mark(objects, share, least, low):  # type: ignore[no-untyped-def]
    """objects (N, 4): their first and last columns and rows; least (W,): room for distances, negative inside."""
    for y in range(len(low)):
        for number in range(len(objects)):
            left, top, right, bottom = objects[number]
            upright, is_low = np.int32(max(top - y, y - bottom)), y >= int(top + (1 - share) * (bottom - top))
            for x in range(len(least)):
                distance = max(np.int32(left - x), np.int32(x - right), upright)
                is_nearest = (number == 0) | (distance < least[x])
                least[x], low[y, x] = (
                    distance if is_nearest else least[x],
                    is_nearest & is_low | ~is_nearest & low[y, x],
                )
