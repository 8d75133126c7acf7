"""`flow_costs`: how badly an estimate of flow explains two frames, so that the better of two can be chosen."""

import numpy as np

from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.resampling import warped

GRID = 3  # pixels between the samples of the flow that are looked at
MAX_DIFFERENCE = 25.0  # grey levels: limit of a pixel's cost, and its cost where the two directions disagree


def flow_costs(first: np.ndarray, second: np.ndarray, flow: np.ndarray, back: np.ndarray) -> np.ndarray:
    """float32, for every `GRID`-th pixel: the difference in grey levels along the flow, 0 to `MAX_DIFFERENCE`.

    first, second  float32 (H, W, 3) in [0, 1]
    flow, back     float32 (H, W, 2): from the first to the second, and in the other direction
    """
    agreed = forward_backward_error(flow[None], back[None], every=GRID)[0] <= 1
    difference = np.minimum(channel_mean(np.abs(warped(second, flow) - first))[::GRID, ::GRID] * 255, MAX_DIFFERENCE)
    return np.where(agreed, difference, MAX_DIFFERENCE)
