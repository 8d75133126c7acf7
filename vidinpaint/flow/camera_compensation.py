"""Camera compensation: pairs of frames whose flow failed are estimated again without the camera's motion.

A pyramid must find the camera's motion first, on its coarsest level. On a small crop that is mostly mask, or under
grain, it can miss it, and finer levels cannot correct that; on a repeating pattern it can find another motion, the same
in both directions. So where the two directions disagree beside the masks, or the camera seems to jump, the second
frame is shifted by the camera motion of the neighbouring pairs, in whole pixels (which does not blur), and the
remaining motion is estimated; and again by the `jump` between the two, if that is another. The flow with the lowest
cost is used.
"""

from collections.abc import Mapping

import numpy as np

from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.flow.flow_costs import GRID, flow_costs
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.unreliable_flow import NEAR
from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.jump import SMALL, jump
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads, stacked

MAX_DISAGREEING = 0.4  # share of the known pixels around the masks on which the two directions may disagree
AROUND = 24  # pixels from the masks
MIN_JUMP, MIN_JUMP_SHARE = 2.0, 0.5  # pixels per frame, and share of the camera's motion, that count as a jump
MIN_MOTION = 1.0  # pixels per frame that the camera must move to be compensated
MIN_PEAK = 9.0  # see `jump`; one that is wrong only costs time
MAX_COST_RATIO = 0.95  # largest ratio of the new flow's cost to the old one's at which the new flow is used
NEIGHBOURS = 2  # pairs before and after from which the camera's motion is taken
MIN_SAMPLES = 11  # consistent samples that a pair needs for its median motion to count


def compensate_camera(
    method: FlowMethod, frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, backward: np.ndarray
) -> None:
    """Replace, in place, the pairs of flow float32 (T - 1, H, W, 2) that improve by camera compensation.

    frames float32 (T, H, W, 3) in [0, 1] that flow was estimated on; masks bool (T, H, W), True = unknown.
    """
    if not len(forward):
        return
    known = ~dilate(masks, NEAR)[:, ::GRID, ::GRID]
    agreed = known[:-1] & (forward_backward_error(forward, backward, every=GRID) <= 1)
    disagreeing = _share(~agreed, known[:-1] & dilate(masks[:-1], AROUND)[:, ::GRID, ::GRID])
    own, camera = _camera(forward[:, ::GRID, ::GRID], agreed)
    sudden = np.abs(own - camera).max(1) > np.maximum(MIN_JUMP, MIN_JUMP_SHARE * np.abs(camera).max(1))
    doubtful = ((disagreeing > MAX_DISAGREEING) | sudden) & known[:-1].any((1, 2))
    doubted = np.flatnonzero(doubtful).tolist()
    jumps = in_threads(lambda pair: _jump(frames[pair : pair + 2], masks[pair : pair + 2]), doubted)
    usual = {pair: camera[pair] for pair in doubted if np.abs(camera[pair]).max() > MIN_MOTION}
    unusual = {
        pair: shift
        for pair, shift in zip(doubted, jumps)
        if shift.any() and min(np.abs(shift - tried[pair]).max() for tried in (own, camera)) > SMALL
    }
    for shifts in filter(None, (usual, unusual)):
        _try_shifts(method, frames, masks, known, forward, backward, shifts)


def _try_shifts(
    method: FlowMethod, frames: np.ndarray, masks: np.ndarray, known: np.ndarray, forward: np.ndarray,
    backward: np.ndarray, shifts: Mapping[int, np.ndarray],
) -> None:  # fmt: skip
    """Estimate some pairs again, from a shift int64 (2,) of each; known: bool, of the samples of all frames."""
    twice = [(pair + later, later * shift) for pair, shift in shifts.items() for later in (0, 1)]
    moved = stacked(lambda one: _shifted(frames[one[0]], one[1]), twice)
    moved_masks = np.stack([_shifted(masks[t], shift) | _outside(masks.shape[1:], shift) for t, shift in twice])
    aheads, behinds = method.estimate_around(moved, moved_masks, np.arange(len(moved) - 1) % 2 == 0)

    def choose(pair: int, ahead: np.ndarray, behind: np.ndarray) -> None:
        shift = shifts[pair].astype(np.float32)
        ahead, behind = ahead + shift, _shifted(behind, -shifts[pair]) - shift
        two = frames[pair], push_pull(frames[pair + 1], ~masks[pair + 1])
        new, old = flow_costs(*two, ahead, behind), flow_costs(*two, forward[pair], backward[pair])
        if new[known[pair]].mean() < MAX_COST_RATIO * old[known[pair]].mean():
            forward[pair], backward[pair] = ahead, behind

    in_threads(lambda one: choose(*one), zip(shifts, aheads[::2], behinds[::2]))


def _jump(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """The `jump` between two frames, without what their masks hide."""
    first, second = (push_pull(channel_mean(frame)[..., None], ~mask)[..., 0] for frame, mask in zip(frames, masks))
    return jump(first, second, MIN_PEAK)


def _share(chosen: np.ndarray, known: np.ndarray) -> np.ndarray:
    """float64 (P,): the share of the known samples that are chosen; both bool (P, h, w)."""
    return np.asarray((chosen & known).sum((1, 2)) / np.maximum(known.sum((1, 2)), 1))


def _camera(flow: np.ndarray, agreed: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Median motion of each pair float64 (P, 2), and the camera's int64 (P, 2): the median over neighbouring pairs."""
    enough = agreed.sum((1, 2)) >= MIN_SAMPLES
    medians = np.full((len(flow), 2), np.nan)

    def measure(pair: int) -> None:
        medians[pair] = [median(flow[pair, ..., axis][agreed[pair]]) for axis in range(2)]

    in_threads(measure, np.flatnonzero(enough).tolist())
    camera = np.zeros((len(flow), 2), np.int64)
    for pair in range(len(flow)):
        around = medians[max(0, pair - NEIGHBOURS) : pair + NEIGHBOURS + 1]
        around = around[~np.isnan(around[:, 0])]
        if len(around):
            camera[pair] = np.rint(np.median(around, axis=0))
    return np.where(enough[:, None], medians, camera), camera


def _shifted(picture: np.ndarray, shift: np.ndarray) -> np.ndarray:
    """The picture (H, W, ...) as seen by a camera that moved by (dx, dy); edge pixels are repeated outside."""
    height, width = picture.shape[:2]
    rows = np.clip(np.arange(height) + shift[1], 0, height - 1)
    columns = np.clip(np.arange(width) + shift[0], 0, width - 1)
    return np.asarray(picture.take(rows, 0).take(columns, 1)) if shift.any() else picture


def _outside(shape: tuple[int, ...], shift: np.ndarray) -> np.ndarray:
    """bool (H, W): the pixels that `_shifted` only repeats."""
    rows, columns = (np.arange(side) + by for side, by in zip(shape, shift[::-1]))
    return np.asarray(((rows < 0) | (rows >= shape[0]))[:, None] | (columns < 0) | (columns >= shape[1]))
