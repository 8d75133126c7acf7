"""`drop_specks`: single pixels that were propagated into a place that no frame shows are not believed.

They have slipped through at the edge of somebody who passes. Synthesis would grow a blotch of their colour around them.
"""

import numpy as np

from vidinpaint.numerics.morphology import areas, closed
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.full_size_luma import forget_luma

SMALLEST = np.ones((3, 3), np.uint8)  # of what is kept between unknown pixels


def drop_specks(masks: np.ndarray, unknown: np.ndarray, luma: np.ndarray | None = None) -> None:
    """Make them unknown again, in place.

    masks  bool (T, H, W), True = inpaint; unknown: after `propagate`, with those of their pixels that were not found
    luma   see `full_size_luma.py`. Default: there is none
    """

    def drop(t: int) -> None:
        specks = closed(unknown[t] & masks[t], SMALLEST) & masks[t] & ~unknown[t]
        unknown[t] |= specks
        if luma is not None:
            forget_luma(luma[t], specks)

    in_threads(drop, np.flatnonzero(areas(unknown)).tolist())
