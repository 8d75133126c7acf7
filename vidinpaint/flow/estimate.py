"""Flow for inpainting, in two passes: around the masks, and again on a first result."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.flow_pair import CAMERA_RESTS, FirstFlow, FlowPair, camera_motion, camera_speed
from vidinpaint.flow.camera_compensation import compensate_camera
from vidinpaint.flow.clinging import leave_out_clinging, much_clings
from vidinpaint.flow.completion import background_planes, complete
from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.flow.correction import correct_flow
from vidinpaint.flow.disturbance import disturbed_region
from vidinpaint.flow.downscaling import Frames
from vidinpaint.flow.inertia import add_inertia
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.parallax import add_parallax
from vidinpaint.flow.partly_hidden import keep_partly_hidden
from vidinpaint.flow.passing_things import passing_things
from vidinpaint.flow.perspective_compensation import compensate_perspective
from vidinpaint.flow.plain_places import plain_places
from vidinpaint.flow.planar import planar_fields
from vidinpaint.flow.reaching_out import reaching_out
from vidinpaint.flow.static_pairs import static_pairs
from vidinpaint.flow.trajectory_completion import NO_GUESS, join_sides
from vidinpaint.flow.unreliable_flow import NEAR, unreliable_flow
from vidinpaint.numerics.channels import grey_levels, lengths
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads, stacked

Guess = Callable[[np.ndarray, np.ndarray, np.ndarray, np.ndarray], np.ndarray]  # see `LearnedCompletion`
MIN_MOTION = 0.05  # pixels per frame: less counts as no motion while the camera rests
HARDLY_REACHING, MOST_REACHING = 0.22, 0.45
"""Pixels that move by themselves beyond a mask's surroundings, per masked pixel. Up to the first, the mask hides all of
an object, and what is behind it is likely to move with the background; from the second on, it hides a part of
something."""
SLOW_CAMERA = 1.0
"""Pixels per frame up to which both motions are tried even then, if masks outline an object. A faster camera may follow
it, and flow that leads to its shadow again agrees almost as well as the background's."""
WHIP_PAN = 20.0  # pixels per frame from which on flow fails beside a mask in some frames, and the plane does not
NEAR_MASK = 3  # pixels around a mask where even good flow may be wrong


class FlowAround(NamedTuple):
    """Flow that is right only beside the masks.

    forward, backward  float32 (T - 1, H, W, 2), as in `FlowPair`
    still              bool (T - 1,): pairs of frames between which nothing moves
    """

    forward: np.ndarray
    backward: np.ndarray
    still: np.ndarray


def first_flow(
    method: FlowMethod,
    frames: np.ndarray,
    masks: np.ndarray,
    guess: Guess | None = None,
    follows: bool = True,
    outlined: bool = True,
    layers: bool = False,
    corrects: bool = False,
    finer: Frames | None = None,
) -> FirstFlow:
    """Flow around the masks by `method`, completed under them.

    frames float32 (T, H, W, 3) in [0, 1], masks bool (T, H, W). Pixels under the masks are never read.
    guess    gives a further hypothesis of the motion under the masks. Default: none
    follows  whether the masks may follow an object: only then is the background's motion alone tried. Default: True
    outlined whether they are known to outline one, so that slow motion beside them is another's. Default: True
    layers   whether what passes a mask that stays gets a flow of its own, see `disturbed_region`. Default: False
    corrects whether `corrected_flow` will follow. That is better than the background's motion alone, which is then
             tried only if `much_clings` to the masks, or in a `WHIP_PAN`. Default: False
    finer    the frames and masks at twice the size, see `FlowMethod.match_finer`. Default: None
    """
    around = flow_around(method, frames, masks, finer)
    forward, backward, still = around
    if still.all() or not masks.any():
        return _without_choice(_flow_pair(forward, backward, still))
    alone, reaching = None, np.inf
    background = plane_flows(around, masks) if follows or layers else []
    is_spoilt = follows and (not corrects or _is_spoilt(around, background[0], masks))
    if is_spoilt or (follows and outlined):
        reaching = _reaching(around, background, frames, masks, outlined)
    if layers and method.completes:
        region = disturbed_region(frames, masks, background[0], forward, outlined)
        if region is not None:
            return _without_choice(_in_layers(around, background, masks, region, follows))
    if is_spoilt and reaching < MOST_REACHING:
        passing = passing_things(forward, backward, background, masks, still)
        alone = _background_alone(around, background, masks, passing, method.completes)
    elif follows and outlined and method.completes:
        leave_out_clinging(forward, background[0], masks[:-1], masks[1:])
        leave_out_clinging(backward, background[1], masks[1:], masks[:-1])
    del background  # large
    if alone and reaching < HARDLY_REACHING:
        if method.completes and (not outlined or camera_speed(alone.forward) < SLOW_CAMERA):
            return FirstFlow(_with_inertia(around, masks, follows), alone, hides_all=True)
        return _without_choice(alone)
    if method.completes and not guess:  # planes and trajectories would only replace what it has measured
        completed = _with_inertia(around, masks, follows)
    else:  # beside an object, inertia gains nothing here, or carries the motion of its soft edge
        completed = _by_trajectories(around, frames, masks, guess, inertia=follows and not outlined)
    return FirstFlow(completed, alone or completed, hides_all=reaching < HARDLY_REACHING)


def _reaching(
    around: FlowAround, background: list[np.ndarray], frames: np.ndarray, masks: np.ndarray, outlined: bool
) -> float:
    """See `reaching_out`. If that is much beside an object, the list gets new `plane_flows`, without plain places."""
    measured = masks[:-1] & ~around.still[:, None, None]
    reaching = reaching_out(around.forward, background[0], measured, outlined)
    if not outlined or reaching < HARDLY_REACHING:  # a plain sky helps to tell how the horizon moves
        return reaching
    plain = plain_places(frames, masks)
    background.clear()  # large
    background.extend(plane_flows(around, masks, plain))
    return reaching_out(around.forward, background[0], measured, outlined, plain)


def _is_spoilt(around: FlowAround, plane: np.ndarray, masks: np.ndarray) -> bool:
    """Whether even flow that leaves out the masks may be wrong beside them; plane: the background's, forward."""
    return camera_speed(plane) > WHIP_PAN or much_clings(around.forward, plane, masks, around.still)


def _by_trajectories(
    around: FlowAround, frames: np.ndarray, masks: np.ndarray, guess: Guess | None, inertia: bool
) -> FlowPair:
    """The flow after `under_mask`."""
    forward, backward, still = around
    ahead, behind = under_mask(forward, backward, masks, stacked(grey_levels, frames), guess)
    ahead[still] = behind[still] = 0
    if inertia:
        add_inertia(ahead, behind, masks, still)
    return _flow_pair(ahead, behind, still)


def _in_layers(
    around: FlowAround, background: Sequence[np.ndarray], masks: np.ndarray, region: np.ndarray, follows: bool
) -> FlowPair:
    """The background's motion alone, and beside it that of what passes in the `disturbed_region`."""
    calm = _background_alone(around, background, masks, region, exact=True)
    return replace(calm, with_passing=_with_inertia(around, masks, follows))


def _background_alone(
    around: FlowAround, background: Sequence[np.ndarray], masks: np.ndarray, passing: np.ndarray, exact: bool
) -> FlowPair:
    """As `_alone`, also where something passes; if the flow is exact, what is partly hidden keeps its motion."""
    ahead, behind = _alone(around, background, masks | passing, exact)
    if exact:
        keep_partly_hidden(ahead, around.forward, around.backward, masks[:-1], masks[1:], passing[:-1])
        keep_partly_hidden(behind, around.backward, around.forward, masks[1:], masks[:-1], passing[1:])
    return replace(_flow_pair(ahead, behind, around.still), background=True, passing=passing)


def _with_inertia(around: FlowAround, masks: np.ndarray, follows: bool) -> FlowPair:
    """The flow after `add_inertia`, which changes its arrays."""
    add_inertia(around.forward, around.backward, masks, around.still, follows)
    return _flow_pair(*around)


def _without_choice(flow: FlowPair) -> FirstFlow:
    return FirstFlow(flow, flow)


def flow_around(method: FlowMethod, frames: np.ndarray, masks: np.ndarray, finer: Frames | None = None) -> FlowAround:
    """Flow as estimated, without completion; see `first_flow`."""
    still = static_pairs(frames, masks)
    forward, backward = method.estimate_around(frames, masks, ~still)
    compensate_camera(method, frames, masks, forward, backward)
    compensate_perspective(method, frames, masks, forward, backward)
    if finer:
        pairs = ((*(each[t : t + 2] for each in finer), forward[t], backward[t]) for t in np.flatnonzero(~still))
        in_threads(lambda pair: method.match_finer(*pair), pairs)
    return FlowAround(forward, backward, still)


def background_flow(around: FlowAround, masks: np.ndarray) -> FlowPair:
    """The background's motion alone, as in `first_flow`, but for a fraction of the time.

    around  flow around these masks, bool (T, H, W), or smaller ones
    """
    return replace(_flow_pair(*_alone(around, plane_flows(around, masks), masks), around.still), background=True)


def passing_by(around: FlowAround, masks: np.ndarray, planes: Sequence[np.ndarray] = ()) -> np.ndarray:
    """See `passing_things`; bool (T, H, W). around: flow around these masks; planes: its `plane_flows`, if known."""
    return passing_things(around.forward, around.backward, planes or plane_flows(around, masks), masks, around.still)


def plane_flows(around: FlowAround, masks: np.ndarray, plain: np.ndarray | bool = False) -> list[np.ndarray]:
    """float32 (T - 1, H, W, 2) twice: the motion of the background's plane forward and backward; see `plain_places`."""
    near = dilate(masks, NEAR)
    known = ~(near | plain)
    ways = (around.forward, near[:-1], known[:-1]), (around.backward, near[1:], known[1:])
    return [planar_fields(background_planes(*way), *masks.shape[1:]) for way in ways]


def _alone(
    around: FlowAround, background: Sequence[np.ndarray], masks: np.ndarray, exact: bool = False
) -> tuple[np.ndarray, np.ndarray]:
    """Both flows, with that of the background under the masks and around them.

    background  that of its plane; its arrays are changed, and returned
    exact       whether the flow is right up to the masks, so that parallax can be measured closer to them, and finer
    """
    distance, sigma = (NEAR_MASK, 1.0) if exact else (NEAR, 3.0)
    near, replaced = dilate(masks, distance), dilate(masks, 2 * NEAR)

    def replace_near(plane: np.ndarray, flow: np.ndarray, near: np.ndarray, replaced: np.ndarray) -> None:
        add_parallax(plane, flow, near, sigma)
        cv2.copyTo(flow, (~replaced).view(np.uint8), plane)

    forward, backward = background
    ways = zip(forward, around.forward, near, replaced), zip(backward, around.backward, near[1:], replaced[1:])
    in_threads(lambda pair: replace_near(*pair), chain(*ways))
    forward[around.still] = backward[around.still] = 0
    return forward, backward


def corrected_flow(frames: np.ndarray, masks: np.ndarray, flow: FlowPair) -> FlowPair:
    """The flow after `correct_flow`, which changes its arrays."""
    correct_flow(flow.forward, flow.backward, frames, masks, flow.static)
    return _flow_pair(flow.forward, flow.backward, flow.static)


def refined_flow(method: FlowMethod, draft: np.ndarray, masks: np.ndarray, flow: FlowPair) -> FlowPair:
    """The flow improved on a draft result; near the masks, inconsistent flow is interpolated smoothly.

    draft float32 (T, H, W, 3) in [0, 1], masks bool (T, H, W). The arrays of `flow` are changed.
    """
    forward, backward = flow.forward, flow.backward
    method.improve(draft, forward, backward, ~flow.static)
    near = dilate(masks, NEAR_MASK)
    wrong_forward = near[:-1] & (forward_backward_error(forward, backward, 1.0) > 1)
    wrong_backward = near[1:] & (forward_backward_error(backward, forward, 1.0) > 1)
    interpolate_in_place(forward, wrong_forward)
    interpolate_in_place(backward, wrong_backward)
    return _flow_pair(forward, backward, flow.static)


def under_mask(
    forward: np.ndarray, backward: np.ndarray, masks: np.ndarray, grey: np.ndarray, guess: Guess | None = None
) -> tuple[np.ndarray, np.ndarray]:
    """Both flows float32 (T - 1, H, W, 2) with masked and unreliable pixels replaced; new arrays.

    By hypotheses of each pair of frames, then by trajectories over many frames. grey float32 (T, H, W) in 0..255.
    """
    early, late = masks[:-1], masks[1:]
    directions = (
        (forward, backward, early, late, grey[:-1], grey[1:]),
        (backward, forward, late, early, grey[1:], grey[:-1]),
    )
    both = in_threads(lambda direction: _completed(*direction), directions)
    (ahead, planes_ahead, wrong_ahead), (behind, planes_behind, wrong_behind) = both
    leaving, coming = _own_motion(ahead, behind, planes_ahead, planes_behind)
    unknown = dilate(masks, NEAR)
    third = guess(leaving, coming, unknown, masks) if guess else NO_GUESS
    velocity = join_sides(leaving, coming, unknown, masks, grey, planes_ahead, planes_behind, third)
    del leaving, coming  # large, and no longer needed
    background_ahead = planar_fields(planes_ahead, *masks.shape[1:])
    background_behind = planar_fields(planes_behind, *masks.shape[1:])

    def complete_pair(t: int) -> None:
        forward_here, backward_here = wrong_ahead[t], wrong_behind[t]
        ahead[t][forward_here] = (background_ahead[t] + velocity[t])[forward_here]
        behind[t][backward_here] = (background_behind[t] - velocity[t + 1])[backward_here]

    in_threads(complete_pair, range(len(ahead)))
    return ahead, behind


def _completed(
    flow: np.ndarray,
    opposite: np.ndarray,
    masks: np.ndarray,
    partner_masks: np.ndarray,
    grey: np.ndarray,
    partner_grey: np.ndarray,
) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """See `complete`; then, which pixels were replaced, bool (P, H, W)."""
    error = forward_backward_error(flow, opposite)
    unreliable = unreliable_flow(flow, error, masks, partner_masks, grey, partner_grey)
    return *complete(flow, unreliable, masks, partner_masks, grey, partner_grey), unreliable


def _own_motion(
    ahead: np.ndarray, behind: np.ndarray, planes_ahead: np.ndarray, planes_behind: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """Velocity relative to the background's plane, float32 (T, H, W, 2): to the next frame, and from the previous one.

    The planes' fields are large, and made again where they are needed later.
    """
    height, width = ahead.shape[1:3]
    coming, leaving = np.empty((2, len(ahead) + 1, height, width, 2), np.float32)
    np.subtract(ahead, planar_fields(planes_ahead, height, width), out=leaving[:-1])
    np.subtract(planar_fields(planes_behind, height, width), behind, out=coming[1:])
    leaving[-1], coming[0] = coming[-1], leaving[0]
    return leaving, coming


def _flow_pair(forward: np.ndarray, backward: np.ndarray, still: np.ndarray) -> FlowPair:
    _zero_negligible(forward)
    _zero_negligible(backward)
    return FlowPair(
        forward,
        backward,
        forward_backward_error(forward, backward),
        forward_backward_error(backward, forward),
        still,
    )


def _zero_negligible(flow: np.ndarray) -> None:
    """Set negligible motion to exactly zero, in place, in frames whose camera rests."""

    def zero(t: int) -> None:
        flow[t].view(np.complex64)[lengths(flow[t])[..., None] < MIN_MOTION] = 0  # both components at once

    in_threads(zero, np.flatnonzero(np.abs(camera_motion(flow)).max(1) < CAMERA_RESTS).tolist())
