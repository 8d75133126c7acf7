"""`GroundPlane`: the motion of the ground in a window, whatever moves beside the masks."""

from typing import NamedTuple

import numpy as np

from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair, sampled_flow
from vidinpaint.flow.completion import background_planes
from vidinpaint.flow.ground_places import ground_places
from vidinpaint.flow.planar import planar_fields
from vidinpaint.numerics.morphology import dilate

GRID = 2  # samples of the flow from one that is used to the next
FAR = 15  # of those, from the masks to where the plane is fitted: a companion would drag it along


class GroundPlane(NamedTuple):
    """forward, plane: float32 (T - 1, h, w, 2), the flow and that of the plane, in samples `step` pixels apart."""

    forward: np.ndarray
    plane: np.ndarray
    step: int

    @classmethod
    def of(cls, flow: FlowPair, masks: np.ndarray) -> "GroundPlane":
        """Of two or more frames; masks bool (T, H, W), True = inpaint."""
        step = GRID * flow.step
        forward = sampled_flow(flow.forward, GRID) / np.float32(step)
        near = dilate(np.ascontiguousarray(masks[:-1, ::step, ::step]), FAR)
        known = ~near & (flow.forward_error[:, ::GRID, ::GRID] < NOT_FOLLOWED)
        return cls(forward, planar_fields(background_planes(forward, near, known), *near.shape[1:]), step)

    @property
    def places(self) -> np.ndarray:
        """See `ground_places`; in pixels."""
        scale = np.diag([self.step, self.step, 1])
        return np.asarray(scale @ ground_places(self.plane) @ np.linalg.inv(scale))
