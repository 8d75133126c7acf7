"""`find_shadows`: compares each frame, beside its masks, with the background that other frames show there."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.flow.estimate import FlowAround, background_flow, flow_around, passing_by, plane_flows
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.lower_parts import HALF, lower_parts
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.propagate import STRICT, propagate_once
from vidinpaint.propagation.resting import propagate_at_rest
from vidinpaint.propagation.shadows.darkened import lying_under, mistaken_shadows, shadows, thinnest_shadows
from vidinpaint.propagation.shadows.gain import shadow_gain
from vidinpaint.propagation.shadows.same_colour import of_same_colour
from vidinpaint.propagation.shadows.stubs import shadow_stubs
from vidinpaint.propagation.things_beside import ThingsBeside, apart

FLOW = MaskedDis(stride=5, rounds=3, full_size=0)
"""Coarse, and blind to the masks: beside a large object, other flow contradicts itself, and no ground is found."""
ROUNDS = 2  # the second one follows long shadows, and no longer takes parts of them for background
ACROSS = 7  # pixels that a shadow is taken to go on under something that covers it
FEW = 0.002  # of the masks; where no more is found near the limit of the reach, no shadow goes on beyond it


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


def find_shadows(
    frames: np.ndarray,
    masks: np.ndarray,
    ground: Ground,
    reach: int,
    has_shadow: bool,
    ground_only: bool,
    tracked: bool,
) -> tuple[np.ndarray, np.ndarray | None]:
    """bool (T, h, w): what belongs to the masks, up to `reach` pixels from them, and in a second round from that.

    A shadow whose gain can be told is not among it; that gain is returned, too, or None.

    frames  float32 (T, h, w, 3) RGB in [0, 1], upright and of the same exposure
    masks   bool (T, h, w), True = the object
    The parameters after `ground` are those of `ShadowSearch`.
    """
    found, compared, gain = np.zeros_like(masks), np.zeros_like(masks), None
    searched = _lower_halves(masks) if ground_only and not tracked else np.ones_like(masks)
    covered, around, planes = ground
    passing = passing_by(around, masks | covered, planes)
    others = apart(passing, masks)  # the rest is the object's own shadow
    others &= ~np.stack(in_threads(lambda one: lying_under(*one), zip(others, masks)))
    for number in range(ROUNDS):
        joined = masks | found
        near = dilate(joined, reach)
        hidden = near | others | covered
        pixels, unknown = _blanked(frames, hidden), hidden.copy()
        propagate_at_rest(pixels, unknown)
        missing = unknown & ~joined & searched  # what is under the masks is not compared
        if missing.any():
            flow = background_flow(around, unknown)  # in each round: what was estimated on a shadow moves with it
            propagate_once(pixels, missing, flow, STRICT, doubted=unknown)
            if has_shadow and not number:
                gain = shadow_gain(frames, masks, flow.forward, ROUNDS * reach)
        seen = near & searched & ~joined & ~others & ~missing
        compared |= seen
        things = ThingsBeside(frames, pixels, joined, seen)
        if has_shadow and gain is None:
            dark = shadows(frames, pixels, masks, seen, things.others(), found) & ~others
            dark |= of_same_colour(frames, pixels, masks, dark & seen & ~covered)
            found |= dark & _lower_halves(joined) if ground_only else dark
        if tracked:
            found |= things.missed_parts() & ~passing & ~others
        far = found & ~dilate(joined, reach * 3 // 4)
        if np.count_nonzero(far) <= FEW * np.count_nonzero(masks):
            break
        searched &= dilate(far, reach, "square")
    if has_shadow and gain is None:
        found |= mistaken_shadows(frames, masks, found, others) | thinnest_shadows(masks, found)
        found |= shadow_stubs(frames, masks, compared | others, reach)
    if covered.any():  # what was interpolated is a shadow only where one goes on beside it
        found &= ~covered | dilate(found & ~covered | masks, ACROSS)
    return found, gain


def _blanked(frames: np.ndarray, hidden: np.ndarray) -> np.ndarray:
    pixels = np.zeros(frames.shape, np.float32)
    in_threads(lambda t: cv2.copyTo(frames[t], (~hidden[t]).view(np.uint8), pixels[t]), range(len(frames)))
    return pixels


def _lower_halves(masks: np.ndarray) -> np.ndarray:
    """bool (T, H, W): in each frame, all from the middle of the objects downwards."""
    return np.stack(in_threads(lambda mask: lower_parts(mask, HALF), masks))
