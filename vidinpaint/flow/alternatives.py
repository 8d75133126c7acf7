"""`alternatives`: other ways to continue a field of flow under the masks, for `flow/correction.py` to weigh.

Each is a difference to the flow as it is, and linear in it: all are zero where everything moves alike. Velocities are
taken relative to the background's plane, which frees them of whatever the camera does.
"""

from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.flow.inertia import BLOCK, block_depth
from vidinpaint.flow.planar import planar_part
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_means, warped
from vidinpaint.numerics.threads import in_threads

COUNT = 12  # of the alternatives
NARROW, WIDE = 1.5, 4.0  # sigmas in blocks
BESIDE = 2  # blocks around what is hidden, in which flow is often wrong, too
LASTING = 4  # fields before and after, of which the mean is taken
PLAIN = 20.0  # squared grey levels per pixel: the slope at which a block's flow counts half
DAMPING = 0.003  # weight of the plane where no texture is near


class Field(NamedTuple):
    """The flow out of one frame, in blocks.

    velocity, own  float32 (h, w, 2), pixels: all of it, and what the background's plane does not explain
    start, end     float32 (h, w): blocks by which its two ends lie under masks
    texture        see `structure_tensor`
    """

    velocity: np.ndarray
    own: np.ndarray
    start: np.ndarray
    end: np.ndarray
    texture: np.ndarray

    @classmethod
    def of(cls, flow: np.ndarray, start: np.ndarray, other_depth: np.ndarray, texture: np.ndarray) -> "Field":
        """flow float32 (H, W, 2); start, other_depth: `block_depth` in the frame that it leaves, and in the other."""
        velocity = block_means(flow, BLOCK)
        end = warped(other_depth, velocity / BLOCK)
        known = cv2.resize((start + end < 1).view(np.uint8), flow.shape[1::-1], interpolation=cv2.INTER_NEAREST)
        plane = planar_part(flow, known, end.shape)
        return cls(velocity, velocity - plane, start, end, texture)

    @property
    def hidden(self) -> np.ndarray:
        """float32 (h, w): 0 where both ends are seen, up to 1."""
        return np.asarray(np.minimum(self.start + self.end, 1))


def fields_of(
    forward: np.ndarray, backward: np.ndarray, frames: np.ndarray, masks: np.ndarray, pairs: Sequence[int]
) -> tuple[list[Field], list[Field]]:
    """Those of some pairs of frames, forward and backward; each in the order in which it is followed.

    The arrays are those of `correct_flow`.
    """
    depth, texture = in_threads(block_depth, masks), in_threads(lambda one: structure_tensor(*one), zip(frames, masks))
    return (
        in_threads(lambda t: Field.of(forward[t], depth[t], depth[t + 1], texture[t]), pairs),
        in_threads(lambda t: Field.of(backward[t], depth[t + 1], depth[t], texture[t + 1]), pairs[::-1]),
    )


def structure_tensor(frame: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """float32 (h, w, 3): products xx, xy, yy of the known slopes of grey levels, in the mean of each block."""
    grey, known = cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY), (~dilate(mask, 1, "square")).view(np.uint8)
    x, y = (cv2.copyTo(cv2.Sobel(grey, -1, across, 1 - across, scale=255 / 8), known) for across in (1, 0))
    return cv2.merge([block_means(product, BLOCK) for product in (x * x, x * y, y * y)])


def alternatives(fields: Sequence[Field], opposite: Sequence[Field], number: int, box: Box) -> list[np.ndarray]:
    """`COUNT` times float32 (h, w, 2), in pixels: those in a box of one of the fields; see `fields_of`."""
    whole, part = fields[number], box.slices
    field, way = Field(*(each[part] for each in whole)), whole.velocity / BLOCK
    own, hidden = field.own, field.hidden >= 1
    others = [
        -opposite[-number].own[part] if number else own,
        warped(fields[number + 1].own, way)[part] if number + 1 < len(fields) else own,
        np.mean([one.own[part] for one in fields[max(0, number - LASTING) : number + LASTING + 1]], 0),
        *(cv2.GaussianBlur(own, (0, 0), sigma) for sigma in (NARROW, WIDE)),
        *(push_pull(own, ~unknown) for unknown in (hidden, dilate(hidden, BESIDE))),
        _by_texture(own, field.texture, hidden),
    ]
    slopes = [cv2.Sobel(field.velocity, -1, across, 1 - across, scale=1 / 3) for across in (1, 0)]  # they move edges
    contradiction = field.velocity + warped(opposite[-1 - number].velocity, way)[part]
    return [*slopes, -contradiction, -own, *(other - own for other in others)]


def _by_texture(own: np.ndarray, texture: np.ndarray, hidden: np.ndarray) -> np.ndarray:
    """The local mean of velocities, of which each counts only across the edges that its block shows.

    Along an edge, and on a plain surface, flow is a guess (Lucas and Kanade 1981, section 4.5).
    """
    (u, v), (xx, xy, yy) = np.moveaxis(own, 2, 0), np.moveaxis(texture, 2, 0)
    weight = ~hidden / (xx + yy + PLAIN)
    terms = xx, xy, yy, xx * u + xy * v, xy * u + yy * v
    xx, xy, yy, p, q = (cv2.GaussianBlur(weight * term, (0, 0), WIDE) for term in terms)
    xx, yy = xx + DAMPING, yy + DAMPING
    determinant = xx * yy - xy * xy
    return cv2.merge([(yy * p - xy * q) / determinant, (xx * q - xy * p) / determinant])
