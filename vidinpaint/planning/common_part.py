"""`have_common_part`: whether a part of one picture occurs in another, however far it has moved.

When a camera swings round, or someone passes close to it, most of a picture is new, as after a cut. A single block has
a good match in any picture; but that its neighbours have theirs beside it is hardly ever chance (Bian et al. 2017, GMS:
grid-based motion statistics, section 2).
"""

import cv2
import numpy as np
from numpy.lib.stride_tricks import sliding_window_view

BLOCK = 6  # pixels
MIN_CONTRAST = 1.0  # grey levels of standard deviation, of a block that is looked for
AGREEING = 3  # blocks of 3 x 3 whose shifts are within a pixel of that in the middle
MIN_SHARE = 0.12  # of all blocks; by chance, at most .08 moved together across 1042 cuts
RESTING = 0.4  # weight of a block that has not moved: subtitles and logos outlast cuts


def have_common_part(one: np.ndarray, other: np.ndarray) -> bool:
    """Of two `compared_pictures`; takes ten times as long as their `picture_difference`."""
    if min(one.shape) < BLOCK:
        return False
    shifts = _block_shifts(one, other)
    around = sliding_window_view(np.pad(shifts, ((1, 1), (1, 1), (0, 0)), constant_values=np.nan), (3, 3), (0, 1))
    together = (np.abs(around - shifts[..., None, None]) <= 1).all(2).sum((2, 3)) >= AGREEING
    return bool((together * np.where(shifts.any(2), 1, RESTING)).mean() >= MIN_SHARE)


def _block_shifts(one: np.ndarray, other: np.ndarray) -> np.ndarray:
    """float64 (rows, columns, 2): from each block to its best match anywhere; NaN for a plain one."""
    shifts = np.full((one.shape[0] // BLOCK, one.shape[1] // BLOCK, 2), np.nan)
    for row, column in np.ndindex(shifts.shape[:2]):
        top, left = row * BLOCK, column * BLOCK
        block = one[top : top + BLOCK, left : left + BLOCK]
        if block.std() >= MIN_CONTRAST:
            x, y = cv2.minMaxLoc(cv2.matchTemplate(other, block, cv2.TM_CCOEFF_NORMED))[3]
            shifts[row, column] = x - left, y - top
    return shifts
