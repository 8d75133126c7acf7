"""`are_solid`: whether what moves beside the masks keeps its looks, as people do, but neither spray nor waves.

Those have no edge to keep, and the removed object shows through them.
"""

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.ground_places import aligned
from vidinpaint.flow.ground_plane import GRID
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_means, repeated, warped
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.companions.ground import GroundViews

EVERY, RING = 4, (2, 24)  # pairs of frames that are measured; samples of the flow from the masks
MAX_UNEXPLAINED = 0.5
"""Their change along the flow, relative to that along the ground. The margin is narrow: spray had .51 and .53, and
45 of 47 other cases up to .48."""


def are_solid(frames: np.ndarray, masks: np.ndarray, flow: FlowPair, ground: GroundViews) -> bool:
    """Of frames float32 (T, H, W, 3) and masks bool (T, H, W), True = inpainted; False if nothing moves."""
    places = np.diag([1, 1, flow.step]) @ ground.places

    def changes(t: int) -> list[float]:
        first, second = (block_means(frame[..., 1].copy(), flow.step) for frame in frames[t : t + 2])
        (mask, next_mask), motion = masks[t : t + 2, :: flow.step, :: flow.step].copy(), flow.forward[t] / flow.step
        moving = repeated(ground.speed[t] > 0, GRID, *mask.shape) & dilate(mask, RING[1]) & ~dilate(mask, RING[0])
        moving &= warped(next_mask.astype(np.float32), motion) == 0
        views = warped(second, motion), aligned(second, places[t], places[t + 1])
        return [np.abs(view - first)[moving].sum() for view in views]

    along_flow, along_ground = np.sum(in_threads(changes, np.flatnonzero(~flow.static)[::EVERY].tolist()), 0)
    return bool(along_flow < MAX_UNEXPLAINED * along_ground)
