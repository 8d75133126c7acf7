"""`continue_divider`: the line between the panes of a split screen goes straight on under a mask.

Its crop is a few pixels thick, too thin for flow or patches; and any mixing across it would fray it.
"""

import numpy as np


def continue_divider(frames: np.ndarray, unknown: np.ndarray) -> None:
    """Interpolate each row or column of frames (T, h, w, C) along their longer side; both arrays are changed.

    unknown  bool (T, h, w), True = inpaint; it stays so where all of a row or column is unknown
    """
    if unknown.shape[1] > unknown.shape[2]:
        frames, unknown = frames.swapaxes(1, 2), unknown.swapaxes(1, 2)
    for t, row in np.argwhere(unknown.any(2) & ~unknown.all(2)):
        gaps, known = np.flatnonzero(unknown[t, row]), np.flatnonzero(~unknown[t, row])
        for channel in frames[t, row].T:
            channel[gaps] = np.interp(gaps, known, channel[known])
        unknown[t, row] = False
