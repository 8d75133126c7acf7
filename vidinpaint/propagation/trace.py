"""Following mask pixels along the flow until a frame shows what they hide.

Every mask pixel is followed in both directions of time, with its exact position, to the first frame in which the
pixels around that position are known. Colours are read there once, so that nothing blurs on the way. Where a trace
comes between pixels that went on to one place, it goes there with them: the time grows with the frames, not with their
square.
"""

from functools import partial
from typing import NamedTuple

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.strain import strain_at
from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.threads import shared_out
from vidinpaint.numerics.warping import all_known, around, bilinear_hop, on_grid, sample_colour

MAX_ACCELERATION = 3.0
"""Pixels per frame by which motion relative to the camera may change from one frame to the next: where a point that
rests starts to move, something that moves has covered it."""
PARALLAX = 0.25  # of the speed of the camera, where that is more: what is near moves faster than what is far
SHAKES = 3.0  # times `FlowPair.shake`, where that is more: the corners of a picture roll faster than most of it
TOGETHER = 0.5  # pixels by which neighbours may move apart on the way to a source and still lead to one place
AT_ONCE = 20_000  # pixels of a frame that are worth a thread of their own
HALF = np.float32(0.5)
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
    allowed       two float32 (T - 1,): pixels per frame by which motion relative to the camera may change
    step          pixels from one sample to the next
    threshold     of the forward-backward error
    """

    motion: tuple[np.ndarray, np.ndarray]
    disagreement: tuple[np.ndarray, np.ndarray]
    camera: tuple[np.ndarray, np.ndarray]
    allowed: tuple[np.ndarray, np.ndarray]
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
    camera = flow.camera
    ways = _Ways(
        (flow.forward, flow.backward),
        (flow.forward_error, flow.backward_error),
        camera,
        (_allowed(camera[0], flow.shake), _allowed(camera[1], flow.shake)),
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


def _allowed(camera: np.ndarray, shake: np.ndarray) -> np.ndarray:
    speed = np.sqrt(camera[:, 0] ** 2 + camera[:, 1] ** 2)
    return np.asarray(np.maximum(np.maximum(MAX_ACCELERATION, PARALLAX * speed), SHAKES * shake), np.float32)


@kernel
def _trace(start, stop, t, side, unknown, mask_pixels, index, ways, candidates):  # type: ignore[no-untyped-def]
    """Trace the entries start to stop, all of frame t, forward (side 0) or backward (side 1)."""
    offsets, ys, xs = mask_pixels
    frame, position, error, hops, _, strain = candidates
    motion, disagreement = ways.motion[side], ways.disagreement[side]
    camera, allowed = ways.camera[side], ways.allowed[side]
    (T, H, W), (_, rows, columns), step = unknown.shape, disagreement.shape, 1 - 2 * side
    for k in range(np.uint64(start), np.uint64(stop)):
        x, y = np.float32(xs[k]), np.float32(ys[k])
        total, strained, frame_now, hops_now = np.float32(0), np.float32(0), t, 0
        relative_x, relative_y = np.float32(0), np.float32(0)
        while 0 <= frame_now + step < T:
            pair = frame_now - side
            column, row = on_grid(x, columns, ways.step), on_grid(y, rows, ways.step)
            dx, dy, disagrees = bilinear_hop(motion[pair], disagreement[pair], column, row)
            if disagrees > ways.threshold:
                break
            before_x, before_y = relative_x, relative_y
            relative_x, relative_y = dx - camera[pair, 0], dy - camera[pair, 1]
            if hops_now > 0:
                if (relative_x - before_x) ** 2 + (relative_y - before_y) ** 2 > allowed[pair] ** 2:
                    break
                so_far, is_listed = (total, strained, hops_now), offsets[frame_now] < offsets[frame_now + 1]
                if is_listed and _join(k, side, unknown, index[frame_now], x, y, so_far, candidates):
                    break
            strained += strain_at(motion[pair], column, row, ways.step)
            x, y = x + dx, y + dy
            frame_now, hops_now, total = frame_now + step, hops_now + 1, total + disagrees
            if not (0 <= x <= W - 1 and 0 <= y <= H - 1):
                break
            if all_known(unknown[frame_now], x, y):
                frame[k, side], hops[k, side], error[k, side] = frame_now, hops_now, total
                position[k, side, 0], position[k, side, 1], strain[k, side] = x, y, strained
                break


@inner
def _join(k, side, unknown, index, x, y, so_far, candidates):  # type: ignore[no-untyped-def]
    """Whether most of the pixels around (x, y) were traced to one place, or to none; entry k then goes there, too.

    index (H, W): the entries of the frame that was reached; so_far: errors, strain and hops up to it.
    """
    frame, position, error, hops, _, strain = candidates
    total, strained, hops_now = so_far
    x0, y0, x1, y1, a, b, c, d = around(x, y, *index.shape)
    column, row = (x0 if x - x0 < HALF else x1), (y0 if y - y0 < HALF else y1)
    nearest = index[row, column]
    if nearest < 0:
        return False
    source = frame[nearest, side]
    near_x, near_y = position[nearest, side, 0] - column, position[nearest, side, 1] - row
    covered, moved_x, moved_y, more = np.float32(0), np.float32(0), np.float32(0), np.float32(0)
    for column, row, weight in ((x0, y0, a), (x1, y0, b), (x0, y1, c), (x1, y1, d)):
        entry = index[row, column]
        if entry < 0 or frame[entry, side] != source:
            continue
        own_x, own_y = position[entry, side, 0] - column, position[entry, side, 1] - row
        if source < 0 or max(abs(own_x - near_x), abs(own_y - near_y)) < TOGETHER:
            covered += weight
            moved_x += weight * own_x
            moved_y += weight * own_y
            more += weight * error[entry, side]
    if covered < MOST:
        return False
    if source < 0:
        return True
    x, y = x + moved_x / covered, y + moved_y / covered
    if not (0 <= x <= unknown.shape[2] - 1 and 0 <= y <= unknown.shape[1] - 1):
        return False
    if not all_known(unknown[source], x, y):
        return False
    frame[k, side], hops[k, side], error[k, side] = source, hops_now + hops[nearest, side], total + more / covered
    position[k, side, 0], position[k, side, 1], strain[k, side] = x, y, strained + strain[nearest, side]
    return True


@kernel
def _sample(start, stop, pixels, unknown, candidates):  # type: ignore[no-untyped-def]
    frame, position, colour = candidates.frame, candidates.position, candidates.colour
    for k in range(start, stop):
        for side in range(2):
            source = frame[k, side]
            if source >= 0:
                sample_colour(
                    pixels[source], unknown[source], position[k, side, 0], position[k, side, 1], colour[k, side]
                )
