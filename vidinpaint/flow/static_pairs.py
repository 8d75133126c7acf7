"""Which pairs of neighbouring frames show the same picture: zero is more exact there than any estimate of flow."""

from itertools import groupby

import cv2
import numpy as np

from vidinpaint.numerics.channels import grey_levels
from vidinpaint.numerics.median import median
from vidinpaint.numerics.threads import in_threads

BLOCK = 9  # pixels averaged, so that grain cancels out
STILL = 4.0  # grey levels (of 255) a block may differ; grain of 4 levels stays under 2.5, a moving edge goes far over
MOST_REPEATS = 2  # of a picture, as in cartoons; where it stays longer, the scene rests


def static_pairs(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """bool (T - 1,): pairs whose known pixels agree everywhere but for noise and a change of exposure.

    frames float32 (T, H, W, 3) in [0, 1], masks bool (T, H, W).
    """

    def still(pair: int) -> bool:
        if _clearly_differ(frames[pair : pair + 2], masks[pair : pair + 2]):
            return False
        both = ~(masks[pair] | masks[pair + 1])
        if not both.any():
            return False
        difference = np.where(both, grey_levels(frames[pair + 1]) - grey_levels(frames[pair]), np.float32(0))
        np.subtract(difference, median(difference[both]), out=difference, where=both)
        block = np.abs(cv2.blur(difference, (BLOCK, BLOCK)))
        if block.max() > STILL:
            return False
        weight = np.minimum(*(cv2.blur((~mask).astype(np.float32), (BLOCK, BLOCK)) for mask in masks[pair : pair + 2]))
        return bool((block <= STILL * np.maximum(weight, 0.25)).all())

    return np.array(in_threads(still, range(len(frames) - 1)), bool)


def repeated_pictures(static: np.ndarray) -> np.ndarray:
    """bool (T - 1,): those `static_pairs` that only interrupt the motion, as after a change of the frame rate."""
    runs = [list(run) for _, run in groupby(static)]
    return np.array([is_static and len(run) <= MOST_REPEATS for run in runs for is_static in run], bool)


def _clearly_differ(frames: np.ndarray, masks: np.ndarray) -> bool:
    """Whether one row of blocks of two frames tells so already, whatever the change of exposure; mostly it does."""
    rows = slice(masks.shape[1] // 2, masks.shape[1] // 2 + BLOCK)
    columns = slice(masks.shape[2] - masks.shape[2] % BLOCK)
    difference = cv2.cvtColor(frames[1, rows] - frames[0, rows], cv2.COLOR_RGB2GRAY)
    difference[masks[0, rows] | masks[1, rows]] = np.nan
    sums = difference[:, columns].sum(0).reshape(-1, BLOCK).sum(1)
    known = sums[~np.isnan(sums)]
    return bool(len(difference) == BLOCK and len(known) and 255 * np.ptp(known) > 2 * STILL * BLOCK**2)
