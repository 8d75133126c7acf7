"""`Ground`: the motion of what an object moves over, in small frames."""

from typing import NamedTuple

import numpy as np

from vidinpaint.flow.estimate import FlowAround, flow_around, plane_flows
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.flow.parallax import add_parallax
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import stacked

FLOW = MaskedDis(stride=5, rounds=3, full_size=0)
"""Coarse, and blind to the masks: beside a large object, other flow contradicts itself, and no ground is found."""
NEAR = 24  # pixels around the masks in which flow may follow a shadow


class Ground(NamedTuple):
    """The motion of the ground in some frames.

    covered  bool (T, h, w): where something else than the object hides it
    around   flow beside that and the masks; planes: that of its plane, see `plane_flows`
    """

    covered: np.ndarray
    around: FlowAround
    planes: list[np.ndarray]

    @classmethod
    def of(cls, frames: np.ndarray, masks: np.ndarray, covered: np.ndarray) -> "Ground":
        """Interpolates the frames where they are covered, in place, so that a shadow goes on there."""
        interpolate_in_place(frames, (covered | masks) & covered.any((1, 2), keepdims=True))
        around = flow_around(FLOW, frames, masks | covered)
        return cls(covered, around, plane_flows(around, masks | covered))

    def in_blocks(self, masks: np.ndarray, block: int) -> list[np.ndarray]:
        """The planes' flows with their parallax, for frames that are `block` times smaller; they follow no shadow."""
        near = dilate(masks, NEAR, "square") | self.covered

        def of_pair(plane: np.ndarray, flow: np.ndarray, near: np.ndarray) -> np.ndarray:
            add_parallax(plane := plane.copy(), flow, near)
            return block_means(plane, block) / np.float32(block)

        ways = (zip(self.planes[way], self.around[way], near[way:]) for way in (0, 1))
        return [stacked(lambda pair: of_pair(*pair), way) for way in ways]
