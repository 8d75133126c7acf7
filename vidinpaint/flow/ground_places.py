"""`ground_places`: where the ground lies in every frame, so that frames far apart can be `aligned`."""

from itertools import accumulate

import cv2
import numpy as np


def ground_places(forward: np.ndarray) -> np.ndarray:
    """float64 (T, 3, 3): homographies from the first frame to each, given the plane's flow float32 (T - 1, H, W, 2)."""
    height, width = forward.shape[1:3]
    x, y = np.array([[1, 5, 5, 1], [1, 1, 5, 5]]) * [[width], [height]] // 6
    corners = np.stack([x, y], 1).astype(np.float32)
    steps = (cv2.getPerspectiveTransform(corners, corners + flow[y, x]) for flow in forward)
    return np.stack([*accumulate(steps, lambda so_far, step: step @ so_far, initial=np.eye(3))])


def aligned(picture: np.ndarray, wanted: np.ndarray, own: np.ndarray) -> np.ndarray:
    """A picture (H, W) or (H, W, C) as another frame would show it, 0 beyond its edge; see `ground_places` for both."""
    flags = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
    return np.asarray(cv2.warpPerspective(picture, own @ np.linalg.pinv(wanted), picture.shape[1::-1], flags=flags))
