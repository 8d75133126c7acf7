"""Which frames are warped onto a crop: a few that together show as much of its unknown pixels as possible.

Those that show most by themselves often show the same part. So the next one is always that which adds most (Chvatal
1979, A greedy heuristic for the set-covering problem).
"""

from collections.abc import Callable, Mapping

import cv2
import numpy as np

from vidinpaint.core.canvas import Source
from vidinpaint.core.window import Box
from vidinpaint.numerics.affine import translation

USUAL_SOURCES, MAX_SOURCES = 3, 6  # three outvote a passer-by; any further one must show something new
MAX_WARPED = 2_000_000  # pixels of all sources, beyond which there are no further ones: they take too much memory
MIN_PIXELS = 20  # that a source must show to be warped
SEEN, COMPLETED = 2, 1  # worth of a pixel: one that a frame has from elsewhere has been aligned and resampled before
AGAIN = 0.1  # of that worth, which counts although other sources show the pixel


def worth_of(provenance: np.ndarray, homography: np.ndarray, box: Box, unknown: np.ndarray) -> np.ndarray:
    """uint8 (N,): what a frame has for each unknown pixel, bool (h, w), of a target's crop; 0 for nothing.

    provenance  uint8 (H, W), `Source`: where the pixels of the frame came from
    homography  from pixels of the whole target to those of the frame
    """
    worth = np.full(256, COMPLETED, np.uint8)
    worth[[Source.UNFILLED, Source.ORIGINAL]] = 0, SEEN
    flags, size = cv2.INTER_NEAREST | cv2.WARP_INVERSE_MAP, (box.width, box.height)
    from_crop = homography @ translation(box.x, box.y)
    shown = cv2.warpPerspective(provenance, from_crop, size, flags=flags, borderValue=Source.UNFILLED.value)
    return np.asarray(worth[shown[unknown]])


def covering(worths: Mapping[int, np.ndarray], area: int, is_usable: Callable[[int], bool]) -> list[int]:
    """The numbers of the frames to warp, by the `worth_of` each; among equals the first.

    area       pixels of the crop
    is_usable  whether a frame can be warped; that takes time, so it is asked only of those that would be taken
    """
    left, covered = dict(worths), np.zeros(1, np.uint8)
    chosen: list[int] = []
    while left and len(chosen) < np.clip(MAX_WARPED // area, USUAL_SOURCES, MAX_SOURCES):
        is_usual = len(chosen) < USUAL_SOURCES
        totals = {number: np.maximum(one, covered).sum() + is_usual * AGAIN * one.sum() for number, one in left.items()}
        worth = left.pop(best := max(totals, key=totals.__getitem__))
        useful = worth if is_usual else worth[covered == 0]
        if np.count_nonzero(useful) >= min(MIN_PIXELS, len(worth)) and is_usable(best):
            chosen.append(best)
            covered = np.maximum(covered, worth)
    return chosen
