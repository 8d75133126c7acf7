"""How steady a clip is over time: warping error and flicker.

Lai et al. 2018, "Learning blind video temporal consistency", section 4.2 (warping error);
Sundaram et al. 2010, "Dense point trajectories by GPU-accelerated large displacement optical flow" (occlusion).
"""

import cv2
import numpy as np

from vidinpaint.evaluation.interface import Frames
from vidinpaint.evaluation.mean import Mean
from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import one_opencv_thread

MEAN_OF_SQUARES = np.full((1, 3), 1 / (3 * 255**2))  # of the three colours, for samples in [0, 1]


def temporal_means(before: Frames, now: Frames) -> dict[str, Mean]:
    """Of a frame and the next one, by the fields of `Evaluation`; both clips go by the motion of the truth."""
    flow, visible = motion(*(cv2.cvtColor(frames.truth, cv2.COLOR_RGB2GRAY) for frames in (before, now)))
    both_masked, means = before.mask & now.mask, {}
    for clip, frame, following in ("output", before.output, now.output), ("truth", before.truth, now.truth):
        squares = cv2.transform(np.square(warped(following.astype(np.float32), flow) - frame), MEAN_OF_SQUARES)
        means[f"warp_error_{clip}"] = Mean(squares[visible])
        means[f"warp_error_masked_{clip}"] = Mean(squares[visible & before.mask])
        means[f"flicker_{clip}"] = Mean(cv2.absdiff(following, frame)[both_masked])
    return means


def motion(grey: np.ndarray, following: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Flow from a grey uint8 frame (H, W) to the following one, and where it can be trusted.

    Returns flow float32 (H, W, 2) as (dx, dy) pixels, and bool (H, W), True = visible in the following frame.
    DIS, medium preset; occlusion by Sundaram 2010, equation 5: forward and backward flow must cancel.
    """
    with one_opencv_thread():
        forward, backward = Dis().between(grey, following), Dis().between(following, grey)
    return forward, forward_backward_error(forward[None], backward[None])[0] <= 1
