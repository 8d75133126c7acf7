"""`changes_of`: a clip without what rests in it. A faint mark before a hedge or a page of text is then all there is."""

from dataclasses import replace
from functools import lru_cache

import cv2
import numpy as np

from vidinpaint.detection.footage import Footage

SECONDS = 4.0  # for which one picture of the ground counts
SAMPLES = 9  # frames of which it is the median
GREY = 128


def changes_of(footage: Footage) -> Footage:
    """The same clip, whose `rgb` is the difference to the usual picture, around `GREY`."""
    length = max(1, footage.frames_in(SECONDS))

    @lru_cache(2)
    def ground(part: int) -> np.ndarray:
        stop = min(len(footage), (part + 1) * length)
        frames = np.linspace(max(0, stop - length), stop - 1, SAMPLES).astype(int).tolist()
        return np.sort([footage.rgb(t, t + 1)[0] for t in frames], axis=0)[SAMPLES // 2]

    def rgb(start: int, stop: int) -> np.ndarray:
        pictures = enumerate(footage.rgb(start, stop), start)
        return np.stack([cv2.addWeighted(picture, 1, ground(t // length), -1, GREY) for t, picture in pictures])

    return replace(footage, rgb=rgb)
