"""`add_parallax`: the motion of a background that is not quite a plane.

Its depth varies, and lenses bend it, so it moves by some tenths of a pixel more or less than its plane. Over ten frames
that is enough to double every edge. These small differences are measured around the masks and continued under them;
larger ones belong to something that moves by itself, such as the shadow of the object.
"""

import cv2
import numpy as np

from vidinpaint.core.flow_pair import sampled_flow
from vidinpaint.flow.own_motion import own_speed
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import dilate

GRID = 4  # pixels between the samples
MOST, MOST_SHARE = 1.0, 0.1  # pixels per frame, and share of the plane's motion, by which the background may differ
CLEAR = 2  # samples around what moves by itself: estimates of flow spread its motion


def add_parallax(plane: np.ndarray, flow: np.ndarray, near: np.ndarray, sigma: float = 3.0) -> None:
    """Add to the motion of the plane, in place, the differences that the background shows around the masks.

    plane  float32 (H, W, 2), pixels per frame; where it is zero the camera rests, and there is no parallax
    flow   float32 (H, W, 2), as estimated
    near   bool (H, W): the masks and what lies beside them, where that is not trusted
    sigma  samples, `GRID` pixels apart, over which the differences are averaged. Default: 3
    """
    planar, estimated = (sampled_flow(each[None], GRID)[0] for each in (plane, flow))
    if planar.any():
        plane += cv2.resize(_parallax(planar, estimated, near[::GRID, ::GRID], sigma), near.shape[::-1])


def _parallax(plane: np.ndarray, flow: np.ndarray, near: np.ndarray, sigma: float) -> np.ndarray:
    """float32 (h, w, 2): the differences at the samples of one field."""
    unknown = near | dilate(own_speed(flow, plane, MOST, MOST_SHARE) > 0, CLEAR)
    return np.asarray(smooth_interpolation(local_mean(flow - plane, ~unknown, sigma)[None], unknown[None], ROUGH)[0])
