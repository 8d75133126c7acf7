"""Which pairs of neighbouring frames show the same picture: zero is more exact there than any estimate of flow."""

import cv2
import numpy as np

from vidinpaint.numerics.median import median
from vidinpaint.numerics.threads import in_threads

BLOCK = 9  # pixels averaged, so that grain cancels out
STILL = 4.0  # grey levels (of 255) a block may differ; grain of 4 levels stays under 2.5, a moving edge goes far over


def static_pairs(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """bool (T - 1,): pairs whose known pixels agree everywhere but for noise and a change of exposure.

    frames float32 (T, H, W, 3) in [0, 1], masks bool (T, H, W).
    """

    def grey(t: int) -> np.ndarray:
        return cv2.cvtColor(frames[t], cv2.COLOR_RGB2GRAY) * np.float32(255)

    def still(pair: int) -> bool:
        both = ~(masks[pair] | masks[pair + 1])
        if not both.any():
            return False
        difference = np.where(both, grey(pair + 1) - grey(pair), np.float32(0))
        np.subtract(difference, median(difference[both]), out=difference, where=both)
        block = np.abs(cv2.blur(difference, (BLOCK, BLOCK)))
        if block.max() > STILL:
            return False
        weight = np.minimum(*(cv2.blur((~mask).astype(np.float32), (BLOCK, BLOCK)) for mask in masks[pair : pair + 2]))
        return bool((block <= STILL * np.maximum(weight, 0.25)).all())

    return np.array(in_threads(still, range(len(frames) - 1)), bool)
