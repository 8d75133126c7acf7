"""`steps`: evidence for the straight sides of something that is laid over the footage, such as a shaded box.

The steps of the luma across such a side have one sign in all frames that show it, where those of the scene average out
as it moves, or are there in other frames as well.
"""

from typing import NamedTuple

import numpy as np

LARGEST = 8  # sum of two pixels' grey levels, across a side; larger steps are no better evidence


class Steps(NamedTuple):
    """Evidence for the upper side of something bright before each row, -1 to 1, or the lower one of something dark.

    seen  float32 (h + 1, w): the mean over the frames that show it
    own   float32 (h + 1, w): what of it the other frames do not show; zero where there are none
    """

    seen: np.ndarray
    own: np.ndarray

    def times(self, sign: int) -> "Steps":
        return Steps(sign * self.seen, sign * self.own)

    @property
    def both(self) -> np.ndarray:
        """The mean of both; what is seen where other frames do not tell."""
        return (self.seen + self.own) / 2 if self.own.any() else self.seen


def steps(present: np.ndarray, absent: np.ndarray) -> Steps:
    """For frames uint8 (n, h, w) that show it and (m, h, w) that do not; m may be 0."""
    seen = _mean_steps(present)
    if not len(absent):
        return Steps(seen, np.zeros_like(seen))
    without = _mean_steps(absent)
    return Steps(seen, seen - np.clip(seen, np.minimum(without, 0), np.maximum(without, 0)))


def _mean_steps(grey: np.ndarray) -> np.ndarray:
    """float32 (h + 1, w), -1 to 1: how the luma rises from the two rows before each row to this and the next one."""
    rises = np.zeros((grey.shape[1] + 1, grey.shape[2]), np.float32)
    total = np.zeros((max(0, grey.shape[1] - 3), grey.shape[2]), np.int16)
    for frame in grey:
        pairs = frame[1:].astype(np.int16) + frame[:-1]
        total += np.clip(pairs[2:] - pairs[:-2], -LARGEST, LARGEST)
    rises[2:-2] = total / np.float32(LARGEST * len(grey))
    return rises
