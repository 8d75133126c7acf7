"""`calmer_frames`: each of several masks is synthesised in a frame in which nobody passes it.

One key frame serves all masks of a crop. If somebody is at one of them just then, the synthesis continues that person,
and this piece stays there for the rest of the shot.
"""

from collections.abc import Iterator

import cv2
import numpy as np

CALMER = 0.25  # share of a mask by which another frame must be less disturbed than the key frame
AS_CALM = 0.05  # the same, by which a frame may be more disturbed than the calmest one
MOST = 3  # further key frames


def calmer_frames(masks: np.ndarray, disturbed: np.ndarray, key: int) -> Iterator[tuple[int, np.ndarray]]:
    """Other frames than the key frame, and for which of the masks, bool (H, W); nothing if there is only one mask.

    masks      bool (T, H, W), True = inpaint; those that never meet count as several
    disturbed  bool (T, H, W), see `disturbed_region`
    """
    count, labels = cv2.connectedComponents(np.logical_or.reduce(masks).view(np.uint8))
    if count <= 2:
        return
    passed, whole = (
        np.stack([np.bincount(labels[mask], minlength=count) for mask in each]) for each in (masks & disturbed, masks)
    )
    shares = np.where(whole > 0, passed / np.maximum(whole, 1), np.inf)  # (T, count)
    left = np.isfinite(shares[key]) & (shares[key] > shares.min(0) + CALMER)
    is_calm, from_middle = shares <= shares.min(0) + AS_CALM, np.abs(np.arange(len(masks)) - len(masks) / 2)
    for _ in range(MOST):
        if not left.any():
            return
        frame = int(np.argmax((is_calm & left).sum(1) - from_middle / len(masks)))
        yield frame, (is_calm[frame] & left)[labels]
        left &= ~is_calm[frame]
