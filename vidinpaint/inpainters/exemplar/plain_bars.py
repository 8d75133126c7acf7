"""`continue_bars`: the plain bars of a page or a slide go straight on under a mask.

Patches and networks are made for photographs, in which a step of a few grey levels means nothing: they leave a blotch
in a faint bar. But if every row around a region of the mask has one colour, or every column, nothing has to be guessed.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.laplace import push_pull

AROUND = 8  # pixels around the box of a region that are compared
MAX_DEVIATION, OUTLIERS = 1.5 / 255, 0.005  # of a pixel from the colour of its line; share that may deviate more
MAX_OUTLIER = 5 / 255  # of those; a thin line across a wide mask has few pixels, too
MIN_STEP = 2 / 255  # between two lines; without one, the place is plain, and may have a faint texture


def continue_bars(image: np.ndarray, mask: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """A copy of an image float32 (H, W, 3) in [0, 1], and what is left of its mask bool (H, W), True = inpaint."""
    image, mask = image.copy(), mask.copy()
    _, labels, boxes, _ = cv2.connectedComponentsWithStats(mask.astype(np.uint8))
    for label, box in enumerate(boxes[1:, :4].tolist(), 1):
        part = Box(*box).expanded(AROUND, AROUND, *mask.shape[::-1]).slices
        for turn in (0, 1), (1, 0):
            pixels, unknown = image[part].transpose(*turn, 2), mask[part].transpose(turn)
            if (rows := _rows(pixels, unknown)) is not None:
                region = labels[part].transpose(turn) == label
                pixels[region], unknown[region] = rows[region], False
                break
    return image, mask


def _rows(pixels: np.ndarray, unknown: np.ndarray) -> np.ndarray | None:
    """The pixels (h, w, 3) with their rows continued; None unless these are bars, and known at both ends."""
    if unknown[:, [0, -1]].any():
        return None
    colours = (pixels[:, :1] + pixels[:, -1:]) / 2
    deviation = np.where(unknown[..., None], np.float32(0), pixels - colours)
    sizes = np.abs(deviation[~unknown])
    if sizes.max() > MAX_OUTLIER or np.mean(sizes > MAX_DEVIATION) > OUTLIERS:
        return None
    if np.abs(np.diff(colours, axis=0)).max(initial=0) < MIN_STEP:
        return None
    return np.asarray(np.clip(colours + push_pull(deviation, ~unknown), 0, 1))
