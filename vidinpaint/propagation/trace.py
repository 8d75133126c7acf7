"""Following mask pixels along the flow until a frame shows what they hide.

Every mask pixel is followed in both directions of time, with its exact position, to the first frame in which the
pixels around that position are known. Colours are read there once, so that nothing blurs on the way. Where a trace
comes between pixels that went on to one place, it goes there with them: the time grows with the frames, not with their
square.
"""

from functools import partial
from typing import NamedTuple

import numpy as np

from vidinpaint.core.flow_pair import FlowPair, sampled_flow
from vidinpaint.flow.static_pairs import repeated_pictures
from vidinpaint.flow.strain import CELL, camera_strain, strain_at
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.lane_warping import (
    cell_at,
    corner_weights,
    corners,
    is_inside,
    is_known,
    lanes_from,
    motion_at,
    on_grid,
    value_at,
)
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.simd import LANES, any_of, filled, gather, lane_numbers, prefetch, store, where, whole
from vidinpaint.numerics.threads import shared_out
from vidinpaint.numerics.warping import AHEAD, sample_colour

MAX_ACCELERATION = 3.0
"""Pixels per frame by which motion relative to the camera may change from one frame to the next: where a point that
rests starts to move, something that moves has covered it."""
ANY_ACCELERATION = 1e6
PARALLAX = 0.25  # of the speed of the camera, where that is more: what is near moves faster than what is far
SHAKES = 3.0  # times `FlowPair.shake`, where that is more: the corners of a picture roll faster than most of it
APPROACH = 1.5  # times speed times `camera_strain`, where that is more: a road gets faster as it comes nearer
TOGETHER = 0.5  # pixels by which neighbours may move apart on the way to a source and still lead to one place
AT_ONCE = 20_000  # pixels of a frame that are worth a thread of their own
MOST = np.float32(0.67)  # weight of the neighbours that must lead there; with .5 some traces end 2 pixels away


class Candidates(NamedTuple):
    """Source pixels found for N mask pixels, forward in time (index 0) and backward (index 1).

    frame     int32 (N, 2): the source frame, -1 for none
    position  float32 (N, 2, 2): position in it, as (x, y) in pixels
    error     float32 (N, 2): forward-backward errors summed along the way
    hops      int32 (N, 2): number of frames followed
    colour    float32 (N, 2, 3) RGB in [0, 1]
    strain    float32 (N, 2): how far the flow has deformed the picture along the way; see `flow/strain.py`
    """

    frame: np.ndarray
    position: np.ndarray
    error: np.ndarray
    hops: np.ndarray
    colour: np.ndarray
    strain: np.ndarray


class _Ways(NamedTuple):
    """How to follow pixels forward in time (index 0) and backward (index 1).

    motion        two float32 (T - 1, h, w, 2): the flow, on a grid of `step` pixels
    disagreement  two float32 (T - 1, h, w): its forward-backward errors
    camera        two float32 (T - 1, 2): motion of the camera
    allowed       two like `usual`: pixels per frame by which motion relative to the camera may change
    usual         two float32 (T - 1, h / CELL, w / CELL): strain that does not count, see `camera_strain`
    step          pixels from one sample to the next
    threshold     of the forward-backward error
    """

    motion: tuple[np.ndarray, np.ndarray]
    disagreement: tuple[np.ndarray, np.ndarray]
    camera: tuple[np.ndarray, np.ndarray]
    allowed: tuple[np.ndarray, np.ndarray]
    usual: tuple[np.ndarray, np.ndarray]
    step: int
    threshold: np.float32


def find_candidates(
    pixels: np.ndarray,
    unknown: np.ndarray,
    mask_pixels: MaskPixels,
    index: np.ndarray,
    flow: FlowPair,
    threshold: float,
) -> Candidates:
    """Trace the mask pixels; a trace ends without a result where the forward-backward error is above `threshold`.

    pixels float32 (T, H, W, 3); unknown bool (T, H, W): pixels that are no sources; index: the `index_map` of
    `mask_pixels`.
    """
    count = len(mask_pixels)
    candidates = Candidates(
        frame=np.full((count, 2), -1, np.int32),
        position=np.zeros((count, 2, 2), np.float32),
        error=np.zeros((count, 2), np.float32),
        hops=np.zeros((count, 2), np.int32),
        colour=np.zeros((count, 2, 3), np.float32),
        strain=np.zeros((count, 2), np.float32),
    )
    usual = camera_strain(flow.forward, flow.step), camera_strain(flow.backward, flow.step)
    ways = _Ways(
        (flow.forward, flow.backward),
        (flow.forward_error, flow.backward_error),
        flow.camera,
        (_allowed(flow, 0, usual[0]), _allowed(flow, 1, usual[1])),
        usual,
        flow.step,
        np.float32(threshold),
    )
    offsets, arrays = mask_pixels.offsets.tolist(), mask_pixels.arrays

    def trace(t: int, side: int, start: int) -> None:
        _trace(start, min(start + AT_ONCE, offsets[t + 1]), t, side, unknown, arrays, index, ways, candidates)

    def one_way(side: int) -> None:
        """Frames that are reached later come first: a trace ends where it meets others that went on to one place."""
        for t in range(len(unknown))[:: 1 if side else -1]:
            shared_out(partial(trace, t, side), range(offsets[t], offsets[t + 1], AT_ONCE))

    shared_out(one_way, range(2))
    run_in_ranges(_sample, count, pixels, unknown, candidates)
    return candidates


def _allowed(flow: FlowPair, side: int, usual: np.ndarray) -> np.ndarray:
    """See `_Ways`; without a limit at a repeated picture, where everything stops, and in the pair that comes next."""
    camera, repeated = flow.camera[side], np.pad(repeated_pictures(flow.static), 1)
    speed = np.sqrt(camera[:, 0] ** 2 + camera[:, 1] ** 2)
    allowed = np.maximum(np.maximum(MAX_ACCELERATION, PARALLAX * speed), SHAKES * flow.shake)
    allowed[repeated[1:-1] | (repeated[2:] if side else repeated[:-2])] = ANY_ACCELERATION
    approach = APPROACH * usual * lengths(sampled_flow(flow.backward if side else flow.forward, CELL))
    return np.asarray(np.maximum(allowed[:, None, None], approach), np.float32)


@kernel
def _trace(start, stop, t, side, unknown, mask_pixels, index, ways, candidates):  # type: ignore[no-untyped-def]
    """Trace the entries start to stop, all of frame t, forward (side 0) or backward (side 1); `LANES` at once."""
    offsets, ys, xs = mask_pixels
    motion, disagreement = ways.motion[side], ways.disagreement[side]
    camera, allowed, usual = ways.camera[side], ways.allowed[side], ways.usual[side]
    (_, rows, columns), step = disagreement.shape, 1 - 2 * side
    for first in range(start, stop, LANES):
        entries, going = lanes_from(first, stop), lane_numbers() + first < stop
        x, y = gather(xs, (0,), entries, 1)[0] * 1.0, gather(ys, (0,), entries, 1)[0] * 1.0
        _prefetch(first + 4 * LANES, candidates)
        error = strain = relative_x = relative_y = filled(0.0, LANES)
        for hops, now in enumerate(range(t, 0 if side else len(unknown) - 1, step)):
            pair, column, row = now - side, on_grid(x, columns, ways.step), on_grid(y, rows, ways.step)
            cell = cell_at(column, row, rows, columns)
            (dx, dy), disagrees = motion_at(motion[pair], cell), value_at(disagreement[pair], cell)
            going &= ~(disagrees > ways.threshold)
            coarse = _nearest_cell(row, usual.shape[1]) * usual.shape[2] + _nearest_cell(column, usual.shape[2])
            change_x, change_y = dx - camera[pair, 0] - relative_x, dy - camera[pair, 1] - relative_y
            relative_x, relative_y = dx - camera[pair, 0], dy - camera[pair, 1]
            if hops:
                (limit,) = gather(allowed, (pair, 0, 0), coarse, 1)
                going &= change_x * change_x + change_y * change_y <= limit * limit
                if offsets[now] < offsets[now + 1]:
                    going &= ~_join(first, going, side, unknown, index[now], x, y, (error, strain, hops), candidates)
            if not any_of(going):
                break
            x, y, error = x + dx, y + dy, error + disagrees
            (even,) = gather(usual, (pair, 0, 0), coarse, 1)
            strain += max(strain_at(motion[pair], column, row, ways.step) - even, 0)
            frame = filled(now + step, LANES)
            arrived = going & is_known(unknown, frame, x, y)
            _write(first, arrived, side, (frame, x, y, error, filled(hops + 1, LANES), strain), candidates)
            going &= ~arrived & is_inside(x, y, unknown.shape[1], unknown.shape[2])
            if not any_of(going):
                break


@inner
def _nearest_cell(place, count):  # type: ignore[no-untyped-def]
    """Along one axis, of places among the samples of the flow; see `camera_strain`."""
    return min(whole(place / CELL + 0.5), count - 1)


@inner
def _join(first, going, side, unknown, index, x, y, so_far, candidates):  # type: ignore[no-untyped-def]
    """Where most of the pixels around (x, y) were traced to one place, or to none; those `going` go there, too.

    index (H, W): the entries of the frame that was reached; so_far: errors, strain and hops up to it.
    """
    cell = cell_at(x, y, *index.shape)
    entries, weights = corners(index, cell, cell.place), corner_weights(cell)
    prefetch(index, (cell.y[0] + AHEAD, cell.x[0]))
    _prefetch(entries[2][0] + 4 * LANES, candidates)
    is_right, is_below = cell.across >= 0.5, cell.down >= 0.5
    nearest = where(is_below, where(is_right, entries[3], entries[2]), where(is_right, entries[1], entries[0]))
    going &= nearest >= 0
    if not any_of(going):
        return going
    source, near_x, near_y = _way_of(nearest, side, cell.x + is_right, cell.y + is_below, candidates)
    covered = moved_x = moved_y = more = filled(0.0, LANES)
    for corner, entry in enumerate(entries):
        own, own_x, own_y = _way_of(entry, side, cell.x + corner % 2, cell.y + corner // 2, candidates)
        together = (source < 0) | (max(abs(own_x - near_x), abs(own_y - near_y)) < TOGETHER)
        weight = where((entry >= 0) & (own == source) & together, weights[corner], 0)
        covered, moved_x, moved_y = covered + weight, moved_x + weight * own_x, moved_y + weight * own_y
        more += weight * _of(candidates.error, entry, side)
    going &= covered >= MOST
    x, y = x + moved_x / covered, y + moved_y / covered
    arrived = going & (source >= 0)
    if any_of(arrived):
        arrived &= is_known(unknown, max(source, 0), x, y)
        error, strain, hops = so_far
        all_hops, all_strain = (
            hops + _of(candidates.hops, nearest, side),
            strain + _of(candidates.strain, nearest, side),
        )
        _write(first, arrived, side, (source, x, y, error + more / covered, all_hops, all_strain), candidates)
    return arrived | going & (source < 0)


@inner
def _way_of(entries, side, x, y, candidates):  # type: ignore[no-untyped-def]
    """The source frame of the entries at (x, y), and how far from there their sources lie."""
    source_x, source_y = gather(candidates.position, (0, side, 0), 2 * max(entries, 0), 2)
    return _of(candidates.frame, entries, side), source_x - x, source_y - y


@inner
def _of(values, entries, side):  # type: ignore[no-untyped-def]
    """Of values (N, 2); any for the entry -1."""
    forward, backward = gather(values, (0, 0), max(entries, 0), 2)
    return backward if side else forward


@inner
def _prefetch(entry, candidates):  # type: ignore[no-untyped-def]
    """`LANES` entries."""
    prefetch(candidates.frame, (entry, 0))
    prefetch(candidates.hops, (entry, 0))
    prefetch(candidates.error, (entry, 0))
    prefetch(candidates.strain, (entry, 0))
    prefetch(candidates.position, (entry, 0, 0))
    prefetch(candidates.position, (entry + LANES // 2, 0, 0))


@inner
def _write(first, arrived, side, found, candidates):  # type: ignore[no-untyped-def]
    """Write what some of the entries from `first` on have found."""
    frame, x, y, error, hops, strain = found
    if any_of(arrived):
        for lane in range(LANES):
            if arrived[lane]:
                k, way = np.uint64(first + lane), np.uint64(side)
                candidates.frame[k, way], candidates.hops[k, way] = frame[lane], hops[lane]
                candidates.error[k, way], candidates.strain[k, way] = error[lane], strain[lane]
                candidates.position[k, way, 0], candidates.position[k, way, 1] = x[lane], y[lane]


@kernel
def _sample(start, stop, pixels, unknown, candidates):  # type: ignore[no-untyped-def]
    frame, position, colour = candidates.frame, candidates.position, candidates.colour
    for k in range(np.uint64(start), np.uint64(stop)):
        for side in range(2):
            if frame[k, side] >= 0:
                source, (x, y) = np.uint32(frame[k, side]), position[k, side]
                store(colour, (k, side, 0), sample_colour(pixels[source], unknown[source], x, y))
